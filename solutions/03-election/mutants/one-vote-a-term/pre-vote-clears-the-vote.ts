/** Clears its vote when it requests PreVotes, although the term stays the same. So it can vote twice in one term. */
import type { Election } from '@weekend/raft';
import { election as preVoting } from '../../variants/pre-vote.ts';

export const election: Election = {
  ...preVoting,

  onElectionTimeout(state, world) {
    if (state.role.kind === 'leader') return;
    state.votedFor = null;
    world.save({ votedFor: null });
    preVoting.onElectionTimeout(state, world);
  },
};
