/** Saves and confirms a snapshot, but keeps its old data and its old indexes. */
import type { Snapshots } from '@weekend/raft';
import { snapshots as reference } from '../../snapshots.ts';

export const snapshots: Snapshots = {
  ...reference,
  onInstallSnapshot(state, from, message, world) {
    const { lastApplied, commitIndex, snapshot } = state;
    const { machine } = state.kv;
    reference.onInstallSnapshot(state, from, message, world);
    if (state.snapshot === snapshot) return;
    Object.assign(state, { lastApplied, commitIndex });
    state.kv.machine = machine;
  },
};
