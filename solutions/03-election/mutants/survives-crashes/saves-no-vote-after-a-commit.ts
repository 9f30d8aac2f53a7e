/** Saves a vote only while nothing is committed. After a crash, the node can vote twice in one term (§5.2). */
import type { Election } from '@weekend/raft';
import { election as reference } from '../../election.ts';
import { withChanges } from '../../mutant-helpers.ts';

export const election: Election = {
  ...reference,

  onRequestVote(state, from, message, world) {
    reference.onRequestVote(state, from, message, state.commitIndex > 0 ? withChanges(world, { save() {} }) : world);
  },
};
