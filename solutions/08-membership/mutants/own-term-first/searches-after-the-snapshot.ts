/** Looks for a committed entry of its own term only after the snapshot. */
import type { Membership } from '@weekend/raft';
import { membership as reference } from '../../membership.ts';

export const membership: Membership = {
  ...reference,
  onChangeMembers(state, ...rest) {
    const committed = state.log.slice(state.snapshot?.lastIndex ?? 0, state.commitIndex);
    if (committed.some(({ term }) => term === state.currentTerm)) reference.onChangeMembers(state, ...rest);
  },
};
