/** Skips an election while it writes a snapshot, and sets no new timer. If all followers do so, the cluster stays without a leader. */
import type { Election } from '@weekend/raft';
import { election as reference } from '../../election.ts';

export const election: Election = {
  ...reference,

  onElectionTimeout(state, world) {
    if (!state.writing) reference.onElectionTimeout(state, world);
  },
};
