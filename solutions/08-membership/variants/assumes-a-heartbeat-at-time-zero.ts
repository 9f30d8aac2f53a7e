/** Treats a missing heartbeat as one at time 0. This delays a vote by at most one election timeout. */
import type { Membership } from '@weekend/raft';
import { membership as reference } from '../membership.ts';

export const membership: Membership = {
  ...reference,
  ignoresVoteRequest: (state, from, message, world) =>
    reference.ignoresVoteRequest({ ...state, lastContact: state.lastContact ?? 0 }, from, message, world),
};
