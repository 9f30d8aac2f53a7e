/** Votes only for its peers. If it has missed the entry that added a node, the cluster can stay without a leader. */
import type { Election } from '@weekend/raft';
import { election as mainPath } from '../../main-path.ts';

export const election: Election = {
  ...mainPath,

  onRequestVote(state, from, message, world) {
    if (state.peers.includes(from)) mainPath.onRequestVote(state, from, message, world);
  },
};
