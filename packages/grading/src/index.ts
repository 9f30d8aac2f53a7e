/** Runs the milestones of a hidden suite. `load-suite.ts` loads the suites, `stages.ts` lists the stages. */
export type { StoppedSearch } from './check.ts';
export type { Bar, FailingInput, Point, Resources, Side } from './failures/failing-input.ts';
export * from './milestones.ts';
export type { Job as ThreadJob, JobRunner } from './suites/01-concurrency/thread-jobs.ts';
export type { NodeFactory } from './suites/05-kv-store/kv-simulation.ts';
export { withOperator } from './suites/08-membership/operator.ts';
export { plainElection } from './suites/raft/plain-election.ts';
export { plainKeyValue } from './suites/raft/plain-key-value.ts';
export { plainReplication } from './suites/raft/plain-replication.ts';
export { tryHistories } from './suites/raft/random-histories.ts';
