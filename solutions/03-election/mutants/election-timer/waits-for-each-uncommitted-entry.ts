/** A candidate waits longer for each uncommitted entry. After a restart with a long log, one split vote costs minutes. */
import { type Election, electionTimeout } from '@weekend/raft';
import { election as reference } from '../../election.ts';

export const election: Election = {
  ...reference,

  onElectionTimeout(state, world) {
    reference.onElectionTimeout(state, world);
    const delay = 50 * (state.log.length - state.commitIndex);
    if (state.role.kind === 'candidate')
      world.setTimer('election', electionTimeout.min + delay, electionTimeout.max + delay);
  },
};
