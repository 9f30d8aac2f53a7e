/** Clears the vote on its disk when a pre-vote arrives after it has stopped asking. After a crash, it can vote again. */
import type { Election } from '@weekend/raft';
import { election as withPreVote } from '../../variants/pre-vote.ts';

export const election: Election = {
  ...withPreVote,
  onPreVoteReply(state, from, message, world) {
    if (state.role.kind === 'follower' && state.role.leader !== null) world.save({ votedFor: null });
    withPreVote.onPreVoteReply?.(state, from, message, world);
  },
};
