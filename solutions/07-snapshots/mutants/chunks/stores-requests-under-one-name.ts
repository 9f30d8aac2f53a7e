/** Writes `from:` instead of `[from]:`, so the correct `sendSnapshot` never finds a request. */
import type { Snapshots } from '@weekend/raft';
import { snapshots as reference } from '../../snapshots.ts';

export const snapshots: Snapshots = {
  ...reference,
  onInstallSnapshotReply: (state, _from, message, world) =>
    reference.onInstallSnapshotReply(state, 'from', message, world),
};
