/** Wins and steps down by changing the object in `state.role` instead of replacing it. */
import type { Election } from '@weekend/raft';
import { election as reference } from '../election.ts';

export const election: Election = {
  ...reference,

  onNewerTerm(state, term, world) {
    const { role } = state;
    reference.onNewerTerm(state, term, world);
    state.role = Object.assign(role, state.role);
  },

  onRequestVoteReply(state, from, message, world) {
    const { role } = state;
    reference.onRequestVoteReply(state, from, message, world);
    state.role = Object.assign(role, state.role);
  },
};
