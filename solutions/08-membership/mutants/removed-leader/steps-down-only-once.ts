/** Steps down only at its first removal. After its second removal, it leads a cluster of which it is no member. */
import type { Membership, State } from '@weekend/raft';
import { membership as mainPath } from '../../main-path.ts';

export const membership: Membership = {
  ...mainPath,

  onMembersCommitted(state: State & { hasLeft?: boolean }, members, world) {
    if (state.hasLeft) return;
    state.hasLeft = state.role.kind === 'leader' && !members.voters.includes(state.me);
    mainPath.onMembersCommitted(state, members, world);
  },
};
