/** Once it knows of committed entries, it ignores the later ones when it compares logs (§5.4.1). */
import type { Election } from '@weekend/raft';
import { election as reference } from '../../election.ts';

export const election: Election = {
  ...reference,

  onRequestVote(state, from, message, world) {
    const { log, commitIndex } = state;
    if (commitIndex > 0) state.log = log.slice(0, commitIndex);
    reference.onRequestVote(state, from, message, world);
    state.log = log;
  },
};
