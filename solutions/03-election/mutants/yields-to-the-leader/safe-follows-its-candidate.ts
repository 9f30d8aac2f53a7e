/**
 * Safe: names the candidate that it voted for as its leader, until a heartbeat names another one.
 */
import type { Election } from '@weekend/raft';
import { election as reference } from '../../election.ts';

export const election: Election = {
  ...reference,

  onRequestVote(state, from, message, world) {
    reference.onRequestVote(state, from, message, world);
    if (state.role.kind === 'follower' && state.votedFor === from) state.role.leader ??= from;
  },
};
