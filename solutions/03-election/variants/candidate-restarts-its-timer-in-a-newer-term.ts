/** A candidate restarts its timer when it sees a newer term. This delays its next election only once. */
import type { Election } from '@weekend/raft';
import { election as reference } from '../election.ts';

export const election: Election = {
  ...reference,
  onNewerTerm(state, term, world) {
    if (state.role.kind === 'candidate') world.setTimer('election', 150, 300);
    reference.onNewerTerm(state, term, world);
  },
};
