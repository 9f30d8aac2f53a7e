/** A candidate waits longer for each uncommitted entry. After a restart with a long log, one split vote costs minutes. */
import { type Election, electionTimeout } from '@weekend/raft';
import { election as mainPath } from '../../main-path.ts';

export const election: Election = {
  ...mainPath,

  onElectionTimeout(state, world) {
    mainPath.onElectionTimeout(state, world);
    const delay = 50 * (state.log.length - state.commitIndex);
    if (state.role.kind === 'candidate')
      world.setTimer('election', electionTimeout.min + delay, electionTimeout.max + delay);
  },
};
