/** Checks the five properties of Figure 3 after each handler call of a run. */
import {
  electionSafety,
  leaderAppendOnly,
  leaderCompleteness,
  logMatching,
  type Past,
  type State,
  stateMachineSafety,
} from '@weekend/raft';
import type { CheckFailed } from '../../check.ts';
import { raftFailure } from './check.ts';

const properties = [electionSafety, leaderAppendOnly, logMatching, stateMachineSafety, leaderCompleteness];

/** `state`: the node whose handler has run. `running`: all running nodes. */
export function findBrokenProperty(state: State, running: readonly State[], past: Past): CheckFailed | undefined {
  const others = running.filter(({ me }) => me !== state.me);
  for (const { find } of properties) {
    const violation = find(state, others, past);
    if (violation) return raftFailure(violation);
  }
  return undefined;
}
