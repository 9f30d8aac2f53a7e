/** Votes only for its peers. If it has missed the entry that added a node, the cluster can stay without a leader. */
import type { Election } from '@weekend/raft';
import { election as reference } from '../../election.ts';

export const election: Election = {
  ...reference,

  onRequestVote(state, from, message, world) {
    if (state.peers.includes(from)) reference.onRequestVote(state, from, message, world);
  },
};
