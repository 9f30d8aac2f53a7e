/** Does not vote while it has a part of a snapshot. If the leader stops then, the cluster stays without one (§7). */
import type { Election } from '@weekend/raft';
import { election as mainPath } from '../../main-path.ts';

export const election: Election = {
  ...mainPath,

  onRequestVote(state, from, message, world) {
    if (!state.receiving) mainPath.onRequestVote(state, from, message, world);
  },
};
