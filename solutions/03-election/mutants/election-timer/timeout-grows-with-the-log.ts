/** Waits longer with each committed entry, so a busy cluster replaces a crashed leader later and later (§5.2). */
import { type Election, electionTimeout } from '@weekend/raft';
import { election as reference } from '../../election.ts';

export const election: Election = {
  ...reference,

  onLeaderHeard(state, leader, term, world) {
    reference.onLeaderHeard(state, leader, term, world);
    if (term === state.currentTerm)
      world.setTimer('election', electionTimeout.min + state.commitIndex, electionTimeout.max + state.commitIndex);
  },
};
