/** A leader accepts vote requests as soon as its log contains its own removal. */
import { type Membership, membersAt } from '@weekend/raft';
import { membership as reference } from '../../membership.ts';

export const membership: Membership = {
  ...reference,
  ignoresVoteRequest: (state, from, message, world) =>
    state.role.kind === 'leader'
      ? membersAt(state).members.voters.includes(state.me)
      : reference.ignoresVoteRequest(state, from, message, world),
};
