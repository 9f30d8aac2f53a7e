/** Ignores a candidate whose promotion is not in its log yet. */
import { type Membership, membersAt } from '@weekend/raft';
import { membership as reference } from '../../membership.ts';

export const membership: Membership = {
  ...reference,
  ignoresVoteRequest: (state, from, message, world) =>
    membersAt(state).members.learners.includes(from) || reference.ignoresVoteRequest(state, from, message, world),
};
