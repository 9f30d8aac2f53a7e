/**
 * Safe: restarts the timer for every vote request of the current term, also if it refuses, and never grants a vote twice.
 */
import { type Election, electionTimeout } from '@weekend/raft';
import { election as reference } from '../../election.ts';

export const election: Election = {
  ...reference,

  onRequestVote(state, from, message, world) {
    if (message.term === state.currentTerm && state.role.kind !== 'leader')
      world.setTimer('election', electionTimeout.min, electionTimeout.max);
    if (state.votedFor === null) reference.onRequestVote(state, from, message, world);
    else world.send(from, { kind: 'RequestVoteReply', term: state.currentTerm, voteGranted: false });
  },
};
