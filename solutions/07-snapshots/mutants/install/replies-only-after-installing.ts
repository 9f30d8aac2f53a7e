/** Correctly keeps a log that has the last entry of the snapshot, but then sends no reply. */
import { type Snapshots, termAt } from '@weekend/raft';
import { snapshots as reference } from '../../snapshots.ts';

export const snapshots: Snapshots = {
  ...reference,
  onInstallSnapshot(state, from, message, world) {
    const { lastIndex, lastTerm } = message.snapshot;
    if (termAt(state.log, lastIndex) !== lastTerm) reference.onInstallSnapshot(state, from, message, world);
  },
};
