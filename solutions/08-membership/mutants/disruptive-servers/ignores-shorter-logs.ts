/** Ignores each candidate with a shorter log, although only such a candidate may be able to win (§5.4.1). */
import type { Membership } from '@weekend/raft';
import { membership as reference } from '../../membership.ts';

export const membership: Membership = {
  ...reference,

  ignoresVoteRequest: (state, from, message, world) =>
    message.lastLogIndex < state.log.length || reference.ignoresVoteRequest(state, from, message, world),
};
