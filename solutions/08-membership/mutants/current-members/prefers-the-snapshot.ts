/** Uses the members of the snapshot, even if the log has a later configuration. */
import type { Membership } from '@weekend/raft';
import { membership as reference } from '../../membership.ts';

export const membership: Membership = {
  ...reference,
  members: (state) => state.snapshot?.members ?? reference.members(state),
};
