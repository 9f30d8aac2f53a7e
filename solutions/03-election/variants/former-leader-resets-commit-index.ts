/** Resets `commitIndex` when it stops being the leader (Figure 2, State). */
import type { Election } from '@weekend/raft';
import { election as reference } from '../election.ts';

export const election: Election = {
  ...reference,

  onNewerTerm(state, term, world) {
    if (state.role.kind === 'leader') state.commitIndex = 0;
    reference.onNewerTerm(state, term, world);
  },
};
