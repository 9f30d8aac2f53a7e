/** Installs the data of a snapshot, but leaves `lastApplied` and `commitIndex` as they were. */
import type { Snapshots } from '@weekend/raft';
import { snapshots as reference } from '../../snapshots.ts';

export const snapshots: Snapshots = {
  ...reference,
  onInstallSnapshot(state, from, message, world) {
    const { lastApplied, commitIndex } = state;
    reference.onInstallSnapshot(state, from, message, world);
    if (state.lastApplied !== lastApplied) Object.assign(state, { lastApplied, commitIndex });
  },
};
