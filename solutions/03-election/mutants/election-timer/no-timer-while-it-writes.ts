/** Skips an election while it writes a snapshot, and sets no new timer. If all followers do so, the cluster stays without a leader. */
import type { Election } from '@weekend/raft';
import { election as mainPath } from '../../main-path.ts';

export const election: Election = {
  ...mainPath,

  onElectionTimeout(state, world) {
    if (!state.writing) mainPath.onElectionTimeout(state, world);
  },
};
