/**
 * Safe, after the decisions of etcd: restarts the timer in every newer term, does not vote once it knows the leader of the term,
 * and does not reply to a request of an older term.
 */
import { type Election, electionTimeout } from '@weekend/raft';
import { election as reference } from '../../election.ts';

export const election: Election = {
  ...reference,

  onNewerTerm(state, term, world) {
    reference.onNewerTerm(state, term, world);
    world.setTimer('election', electionTimeout.min, electionTimeout.max);
  },

  onRequestVote(state, from, message, world) {
    if (message.term < state.currentTerm) return;
    const knowsLeader = state.role.kind === 'follower' && state.role.leader !== null;
    if (!knowsLeader || state.votedFor === from) reference.onRequestVote(state, from, message, world);
    else world.send(from, { kind: 'RequestVoteReply', term: state.currentTerm, voteGranted: false });
  },
};
