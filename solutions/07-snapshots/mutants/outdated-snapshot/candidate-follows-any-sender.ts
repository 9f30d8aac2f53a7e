/** Ends its election when an outdated leader sends a part. */
import type { Snapshots } from '@weekend/raft';
import { snapshots as reference } from '../../snapshots.ts';

export const snapshots: Snapshots = {
  ...reference,
  onInstallSnapshot(state, from, message, world) {
    if (state.role.kind === 'candidate') state.role = { kind: 'follower', leader: from };
    reference.onInstallSnapshot(state, from, message, world);
  },
};
