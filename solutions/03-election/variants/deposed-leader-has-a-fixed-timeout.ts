/** A leader that steps down does not choose a random timeout (§5.2). */
import { type Election, electionTimeout } from '@weekend/raft';
import { election as reference } from '../election.ts';

export const election: Election = {
  ...reference,

  onNewerTerm(state, term, world) {
    const wasLeader = state.role.kind === 'leader';
    reference.onNewerTerm(state, term, world);
    if (wasLeader) world.setTimer('election', electionTimeout.min);
  },
};
