/** Ignores the snapshot of a new leader while it stores parts of a later snapshot. */
import type { Snapshots } from '@weekend/raft';
import { snapshots as reference } from '../../snapshots.ts';

export const snapshots: Snapshots = {
  ...reference,
  onInstallSnapshot(state, from, message, world) {
    const { receiving } = state;
    if (receiving && receiving.term < message.term && receiving.lastIndex > message.snapshot.lastIndex) return;
    reference.onInstallSnapshot(state, from, message, world);
  },
};
