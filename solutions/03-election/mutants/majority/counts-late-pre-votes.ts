/** Counts a late reply to its PreVote as a vote. A node can accept the PreVotes of two candidates, so both can win. */
import type { Election } from '@weekend/raft';
import { election as preVoting } from '../../variants/pre-vote.ts';

export const election: Election = {
  ...preVoting,

  onPreVoteReply(state, from, message, world) {
    if (state.role.kind !== 'candidate') return preVoting.onPreVoteReply?.(state, from, message, world);
    const vote = { kind: 'RequestVoteReply', term: message.term, voteGranted: message.voteGranted } as const;
    preVoting.onRequestVoteReply(state, from, vote, world);
  },
};
