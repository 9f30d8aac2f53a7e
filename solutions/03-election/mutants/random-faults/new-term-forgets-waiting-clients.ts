/** Clears the list of waiting writes in a new term, before stage 05 has replied to their clients (§8). */
import type { Election } from '@weekend/raft';
import { election as reference } from '../../election.ts';

export const election: Election = {
  ...reference,

  onNewerTerm(state, term, world) {
    reference.onNewerTerm(state, term, world);
    state.kv.writes = [];
  },
};
