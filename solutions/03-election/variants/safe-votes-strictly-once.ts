/**
 * Safe: ignores every request after its vote, and counts the leader of a term as its vote if it has not voted.
 */
import type { Election } from '@weekend/raft';
import { election as reference } from '../election.ts';

export const election: Election = {
  ...reference,

  onRequestVote(state, from, message, world) {
    if (state.votedFor === null) reference.onRequestVote(state, from, message, world);
  },

  onLeaderHeard(state, leader, term, world) {
    reference.onLeaderHeard(state, leader, term, world);
    if (term !== state.currentTerm || state.votedFor !== null) return;
    state.votedFor = leader;
    world.save({ votedFor: leader });
  },
};
