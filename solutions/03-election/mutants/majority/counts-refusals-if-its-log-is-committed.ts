/** A candidate whose whole log is committed counts each reply as a vote, so two nodes can win one term (§5.2). */
import { type Election, lastIndex } from '@weekend/raft';
import { election as reference } from '../../election.ts';

export const election: Election = {
  ...reference,

  onRequestVoteReply(state, from, message, world) {
    const isCommitted = state.commitIndex > 0 && state.commitIndex === lastIndex(state.log);
    reference.onRequestVoteReply(state, from, { ...message, voteGranted: message.voteGranted || isCommitted }, world);
  },
};
