/** Installs the snapshot in memory only. */
import { withChanges } from '@weekend/protocol';
import type { Snapshots } from '@weekend/raft';
import { snapshots as reference } from '../../snapshots.ts';

export const snapshots: Snapshots = {
  ...reference,
  onInstallSnapshot: (state, from, message, world) =>
    reference.onInstallSnapshot(state, from, message, withChanges(world, { save() {} })),
};
