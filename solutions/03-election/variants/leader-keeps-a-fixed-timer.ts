/** As a leader, runs the election timer at a fixed interval. Keeps it running when it steps down. */
import { type Election, electionTimeout } from '@weekend/raft';
import { election as reference } from '../election.ts';
import { withChanges } from '../mutant-helpers.ts';

export const election: Election = {
  ...reference,

  onNewerTerm: (state, term, world) => reference.onNewerTerm(state, term, withChanges(world, { setTimer() {} })),

  onElectionTimeout(state, world) {
    reference.onElectionTimeout(state, world);
    if (state.role.kind === 'leader') world.setTimer('election', electionTimeout.max);
  },

  onRequestVoteReply(state, from, message, world) {
    reference.onRequestVoteReply(state, from, message, world);
    if (state.role.kind === 'leader') world.setTimer('election', electionTimeout.max);
  },
};
