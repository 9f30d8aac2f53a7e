/** Clears its vote when a heartbeat ends its Pre-Vote. The term is the same, so the node can elect a second leader. */
import type { Election } from '@weekend/raft';
import { election as withPreVote } from '../../variants/pre-vote.ts';

export const election: Election = {
  ...withPreVote,
  onLeaderHeard(state, leader, term, world) {
    if (term === state.currentTerm && state.role.kind === 'follower' && state.role.preVotes) {
      state.votedFor = null;
      world.save({ votedFor: null });
    }
    withPreVote.onLeaderHeard(state, leader, term, world);
  },
};
