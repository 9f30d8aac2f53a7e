/** Adds its term to the timeout of a candidate, so an old cluster needs minutes after a split vote (§5.6). */
import { type Election, electionTimeout } from '@weekend/raft';
import { election as reference } from '../../election.ts';

export const election: Election = {
  ...reference,

  onElectionTimeout(state, world) {
    reference.onElectionTimeout(state, world);
    world.setTimer('election', electionTimeout.min + state.currentTerm, electionTimeout.max + state.currentTerm);
  },
};
