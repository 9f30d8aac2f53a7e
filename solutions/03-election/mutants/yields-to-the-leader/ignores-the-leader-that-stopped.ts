/** Does not vote for the leader whose heartbeats stopped, although only that node may be able to win (§5.4.1). */
import type { Election, State } from '@weekend/raft';
import { election as reference } from '../../election.ts';

type WithStopped = State & { stopped?: string | null };

export const election: Election = {
  ...reference,

  onElectionTimeout(state: WithStopped, world) {
    if (state.role.kind === 'follower') state.stopped = state.role.leader;
    reference.onElectionTimeout(state, world);
  },

  onRequestVote(state: WithStopped, from, message, world) {
    if (from !== state.stopped) reference.onRequestVote(state, from, message, world);
  },
};
