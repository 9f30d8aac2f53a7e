/** Deletes its snapshot in each newer term, so it can no longer send the compacted entries to a follower (§7). */
import type { Election } from '@weekend/raft';
import { election as reference } from '../../election.ts';

export const election: Election = {
  ...reference,

  onNewerTerm(state, term, world) {
    reference.onNewerTerm(state, term, world);
    delete state.snapshot;
  },
};
