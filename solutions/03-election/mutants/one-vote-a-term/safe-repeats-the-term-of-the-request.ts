/**
 * Safe: a refusal repeats the term of the request, so that the candidate can tell to which election it belongs.
 */
import type { Election } from '@weekend/raft';
import { election as reference } from '../../election.ts';

export const election: Election = {
  ...reference,

  onRequestVote(state, from, message, world) {
    if (message.term === state.currentTerm) reference.onRequestVote(state, from, message, world);
    else world.send(from, { kind: 'RequestVoteReply', term: message.term, voteGranted: false });
  },
};
