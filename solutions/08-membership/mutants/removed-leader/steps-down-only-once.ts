/** Steps down only at its first removal. After its second removal, it leads a cluster of which it is no member. */
import type { Membership, State } from '@weekend/raft';
import { membership as reference } from '../../membership.ts';

export const membership: Membership = {
  ...reference,

  onMembersCommitted(state: State & { hasLeft?: boolean }, members, world) {
    if (state.hasLeft) return;
    state.hasLeft = state.role.kind === 'leader' && !members.voters.includes(state.me);
    reference.onMembersCommitted(state, members, world);
  },
};
