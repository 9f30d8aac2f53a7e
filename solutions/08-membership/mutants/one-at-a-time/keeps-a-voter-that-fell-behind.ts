/** Removes no voter that has replied once and is behind now. So the operator cannot replace a failed node. */
import type { Membership } from '@weekend/raft';
import { membership as mainPath } from '../../main-path.ts';

export const membership: Membership = {
  ...mainPath,

  onChangeMembers(state, from, message, world, propose) {
    const stored = state.role.kind === 'leader' && state.role.matchIndex[message.node];
    if (!stored || stored >= state.commitIndex) mainPath.onChangeMembers(state, from, message, world, propose);
  },
};
