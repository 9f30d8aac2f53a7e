/** Runs the milestones of a hidden suite. `suites.ts` loads the suites, `stages.ts` lists the stages. */
export type { StoppedSearch } from './check.ts';
export type { Job as ThreadJob, JobRunner } from './concurrency/thread-jobs.ts';
export type { Bar, FailingInput, Point, Resources, Side } from './failures/failing-input.ts';
export type { NodeFactory } from './kv-store/kv-simulation.ts';
export { withOperator } from './membership/operator.ts';
export * from './milestones.ts';
export { plainElection } from './raft/plain-election.ts';
export { plainKeyValue } from './raft/plain-key-value.ts';
export { plainReplication } from './raft/plain-replication.ts';
export { tryHistories } from './raft/random-histories.ts';
