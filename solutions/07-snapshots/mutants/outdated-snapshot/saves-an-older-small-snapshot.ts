/** Saves a late snapshot that has one part, even if its own snapshot is newer. */
import type { Snapshots } from '@weekend/raft';
import { snapshots as reference } from '../../snapshots.ts';

export const snapshots: Snapshots = {
  ...reference,
  onInstallSnapshot(state, from, message, world) {
    const { snapshot, chunkCount, data } = message;
    if (chunkCount === 1 && snapshot.lastIndex <= state.lastApplied)
      reference.onWritten(state, { ...snapshot, chunks: [data] }, world);
    reference.onInstallSnapshot(state, from, message, world);
  },
};
