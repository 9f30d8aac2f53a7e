/** A leader keeps its role while a write waits, although a newer term has begun (§5.1). */
import type { Election } from '@weekend/raft';
import { election as reference } from '../../election.ts';

export const election: Election = {
  ...reference,

  onNewerTerm(state, term, world) {
    if (state.role.kind !== 'leader' || state.kv.writes.length === 0) reference.onNewerTerm(state, term, world);
  },
};
