/** After 50 elections without a leader, ignores the length of the log. A committed entry can be lost. */
import type { Election, State } from '@weekend/raft';
import { election as reference } from '../../election.ts';

type WithCount = State & { failures?: number };

export const election: Election = {
  ...reference,

  onElectionTimeout(state: WithCount, world) {
    state.failures = (state.failures ?? 0) + 1;
    reference.onElectionTimeout(state, world);
  },

  onLeaderHeard(state: WithCount, ...rest) {
    state.failures = 0;
    reference.onLeaderHeard(state, ...rest);
  },

  onRequestVote(state: WithCount, from, message, world) {
    const lastLogIndex = (state.failures ?? 0) > 50 ? state.log.length : message.lastLogIndex;
    reference.onRequestVote(state, from, { ...message, lastLogIndex }, world);
  },
};
