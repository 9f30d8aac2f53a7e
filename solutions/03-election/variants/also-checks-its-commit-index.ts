/** Also refuses a candidate whose log ends before this node's `commitIndex`. Such a log is never up to date (§5.4.3). */
import type { Election } from '@weekend/raft';
import { election as reference } from '../election.ts';

export const election: Election = {
  ...reference,
  onRequestVote(state, from, message, world) {
    if (message.lastLogIndex >= state.commitIndex) reference.onRequestVote(state, from, message, world);
    else world.send(from, { kind: 'RequestVoteReply', term: state.currentTerm, voteGranted: false });
  },
};
