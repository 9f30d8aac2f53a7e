/** Never asks its last leader for a vote, so it cannot win when it needs that vote (§5.2). */
import type { Election, State } from '@weekend/raft';
import { election as reference } from '../../election.ts';
import { withChanges } from '../../mutant-helpers.ts';

export const election: Election = {
  ...reference,

  onLeaderHeard(state: State & { lastLeader?: string }, leader, term, world) {
    if (term === state.currentTerm) state.lastLeader = leader;
    reference.onLeaderHeard(state, leader, term, world);
  },

  onElectionTimeout(state: State & { lastLeader?: string }, world) {
    const send: typeof world.send = (to, message) => {
      if (to !== state.lastLeader) world.send(to, message);
    };
    reference.onElectionTimeout(state, withChanges(world, { send }));
  },
};
