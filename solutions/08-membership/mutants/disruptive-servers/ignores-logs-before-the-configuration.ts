/** Ignores a candidate whose log ends before the latest configuration, even if that log is more up to date. Each election can then fail. */
import { type Membership, membersAt } from '@weekend/raft';
import { membership as reference } from '../../membership.ts';

export const membership: Membership = {
  ...reference,

  ignoresVoteRequest: (state, from, message, world) =>
    message.lastLogIndex < membersAt(state).index || reference.ignoresVoteRequest(state, from, message, world),
};
