/** Votes only for its peers once an entry is committed, so a growing cluster can stay without a leader (dissertation §4.1). */
import type { Election } from '@weekend/raft';
import { election as mainPath } from '../../main-path.ts';

export const election: Election = {
  ...mainPath,

  onRequestVote(state, from, message, world) {
    if (state.commitIndex === 0 || state.peers.includes(from)) mainPath.onRequestVote(state, from, message, world);
  },
};
