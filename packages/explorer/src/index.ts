/** Explores every reachable state of a cluster, for any protocol. `explore` runs a search. */
export { explore } from './explore.ts';
export type {
  Cluster,
  ExploreOptions,
  Injection,
  Invariant,
  ModelOptions,
  Network,
  NodeStart,
  TurnObservation,
} from './options.ts';
export { defaultBudget } from './options.ts';
export { countRandomRuns } from './random-runs.ts';
export type { Found, Run, Verdict } from './verdict.ts';
