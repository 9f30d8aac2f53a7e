/** Does not vote while it has a part of a snapshot. If the leader stops then, the cluster stays without one (§7). */
import type { Election } from '@weekend/raft';
import { election as reference } from '../../election.ts';

export const election: Election = {
  ...reference,

  onRequestVote(state, from, message, world) {
    if (!state.receiving) reference.onRequestVote(state, from, message, world);
  },
};
