/** Removes no voter that has replied once and is behind now. So the operator cannot replace a failed node. */
import type { Membership } from '@weekend/raft';
import { membership as reference } from '../../membership.ts';

export const membership: Membership = {
  ...reference,

  onChangeMembers(state, from, message, world, propose) {
    const stored = state.role.kind === 'leader' && state.role.matchIndex[message.node];
    if (!stored || stored >= state.commitIndex) reference.onChangeMembers(state, from, message, world, propose);
  },
};
