/** Ignores candidates while it has a part of a snapshot, also after its sender has stopped (dissertation §4.2.3). */
import type { Membership } from '@weekend/raft';
import { membership as reference } from '../../membership.ts';

export const membership: Membership = {
  ...reference,

  ignoresVoteRequest: (state, from, message, world) =>
    state.receiving !== undefined || reference.ignoresVoteRequest(state, from, message, world),
};
