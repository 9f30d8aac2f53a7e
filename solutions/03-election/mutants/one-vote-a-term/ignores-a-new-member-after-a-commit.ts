/** Votes only for its peers once an entry is committed, so a growing cluster can stay without a leader (dissertation §4.1). */
import type { Election } from '@weekend/raft';
import { election as reference } from '../../election.ts';

export const election: Election = {
  ...reference,

  onRequestVote(state, from, message, world) {
    if (state.commitIndex === 0 || state.peers.includes(from)) reference.onRequestVote(state, from, message, world);
  },
};
