/**
 * Safe: a vote does not restart the timer. Only heartbeats and the node's own elections do.
 */
import { type Election, lastIndex, lastTerm } from '@weekend/raft';
import { election as reference } from '../../election.ts';

export const election: Election = {
  ...reference,

  onRequestVote(state, from, { term, lastLogIndex, lastLogTerm }, world) {
    const isUpToDate = (lastLogTerm - lastTerm(state.log) || lastLogIndex - lastIndex(state.log)) >= 0;
    const voteGranted = term === state.currentTerm && (state.votedFor ?? from) === from && isUpToDate;
    if (voteGranted) {
      state.votedFor = from;
      world.save({ votedFor: from });
    }
    world.send(from, { kind: 'RequestVoteReply', term: state.currentTerm, voteGranted });
  },
};
