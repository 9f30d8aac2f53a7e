/** A heartbeat only sets a flag. If the flag is set when the timer fires, the node waits for another timeout. */
import { type Election, electionTimeout, type State } from '@weekend/raft';
import { election as reference } from '../election.ts';

type Mine = State & { hasHeard?: boolean };

export const election: Election = {
  ...reference,

  onElectionTimeout(state: Mine, world) {
    if (state.hasHeard) world.setTimer('election', electionTimeout.min, electionTimeout.max);
    else reference.onElectionTimeout(state, world);
    state.hasHeard = false;
  },

  onLeaderHeard(state: Mine, leader, term) {
    if (term < state.currentTerm) return;
    state.role = { kind: 'follower', leader };
    state.hasHeard = true;
  },
};
