/** Forgets the leader of its term when it grants a late vote request. The next heartbeat names the leader again. */
import type { Election } from '@weekend/raft';
import { election as reference } from '../election.ts';

export const election: Election = {
  ...reference,
  onRequestVote(state, from, message, world) {
    reference.onRequestVote(state, from, message, world);
    if (state.votedFor === from) state.role = { kind: 'follower', leader: null };
  },
};
