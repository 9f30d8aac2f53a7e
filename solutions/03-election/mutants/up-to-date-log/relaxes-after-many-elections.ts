/** After 50 elections without a leader, ignores the length of the log. A committed entry can be lost. */
import type { Election, State } from '@weekend/raft';
import { election as mainPath } from '../../main-path.ts';

type WithCount = State & { failures?: number };

export const election: Election = {
  ...mainPath,

  onElectionTimeout(state: WithCount, world) {
    state.failures = (state.failures ?? 0) + 1;
    mainPath.onElectionTimeout(state, world);
  },

  onLeaderHeard(state: WithCount, ...rest) {
    state.failures = 0;
    mainPath.onLeaderHeard(state, ...rest);
  },

  onRequestVote(state: WithCount, from, message, world) {
    const lastLogIndex = (state.failures ?? 0) > 50 ? state.log.length : message.lastLogIndex;
    mainPath.onRequestVote(state, from, { ...message, lastLogIndex }, world);
  },
};
