/** A node with entries ignores a jump of over 1,000 terms. After a long partition, the nodes never agree on a term. */
import type { Election } from '@weekend/raft';
import { election as reference } from '../../election.ts';

export const election: Election = {
  ...reference,

  onNewerTerm(state, term, world) {
    if (state.log.length === 0 || term - state.currentTerm <= 1_000) reference.onNewerTerm(state, term, world);
  },
};
