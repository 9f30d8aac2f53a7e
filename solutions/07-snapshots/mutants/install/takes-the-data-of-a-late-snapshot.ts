/** Keeps its log and its indexes for a late snapshot, but replaces its newer data. */
import { machineOf, type Snapshots } from '@weekend/raft';
import { snapshots as reference } from '../../snapshots.ts';

export const snapshots: Snapshots = {
  ...reference,
  onInstallSnapshot(state, from, message, world) {
    const isLate = message.chunkCount === 1 && message.snapshot.lastIndex < state.lastApplied;
    reference.onInstallSnapshot(state, from, message, world);
    if (isLate) state.kv.machine = machineOf([message.data]);
  },
};
