/** The only voter starts no timer when it steps down. If a learner has a newer term, no election follows (§5.2). */
import type { Election } from '@weekend/raft';
import { election as reference } from '../../election.ts';

export const election: Election = {
  ...reference,

  onNewerTerm(state, term, world) {
    const isAlone = state.role.kind === 'leader' && state.peers.length === 0;
    reference.onNewerTerm(state, term, world);
    if (isAlone) world.clearTimer('election');
  },
};
