/** Never votes for a removed node. But that node may have been added again, and be the only possible leader. */
import { formerMembers, type Membership } from '@weekend/raft';
import { membership as reference } from '../../membership.ts';

export const membership: Membership = {
  ...reference,

  ignoresVoteRequest: (state, from, ...rest) =>
    formerMembers(state).includes(from) || reference.ignoresVoteRequest(state, from, ...rest),
};
