/** Clears its vote when it steps down, so it can vote twice in one term. */
import type { Membership } from '@weekend/raft';
import { membership as reference } from '../../membership.ts';

export const membership: Membership = {
  ...reference,
  onMembersCommitted(state, members, world) {
    const { role } = state;
    reference.onMembersCommitted(state, members, world);
    if (state.role === role) return;
    state.votedFor = null;
    world.save({ votedFor: null });
  },
};
