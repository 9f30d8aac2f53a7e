/** Runs the milestones of a hidden suite. `suites.ts` loads the suites, `stages.ts` lists the stages. */
export { CounterInterleaving } from './concurrency/counter-interleaving.ts';
export type { Job as ThreadJob, JobRunner } from './concurrency/thread-jobs.ts';
export { tryHistories } from './kv-store/histories.ts';
export type { NodeFactory } from './kv-store/kv-simulation.ts';
export { withOperator } from './membership/operator.ts';
export { type OtherStages, setOtherStages } from './raft/other-stages.ts';
export {
  describeThrown,
  failureTrace,
  type Outcome,
  runMilestone,
  runMilestoneSafely,
} from './run-milestone.ts';
export { maxTraceLines } from './shorten-trace.ts';
export { StageError } from './stage-errors.ts';
export {
  defaultRandomOptions,
  type FailureRate,
  type FailureReport,
  type Milestone,
  type RandomOptions,
  type RuleViolation,
  type Suite,
  type TestEnvironment,
} from './suite.ts';
