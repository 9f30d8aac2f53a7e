/** Drops the stored parts of an older term before it looks at the message. */
import type { Snapshots } from '@weekend/raft';
import { snapshots as reference } from '../snapshots.ts';

export const snapshots: Snapshots = {
  ...reference,
  onInstallSnapshot(state, from, message, world) {
    if (state.receiving && state.receiving.term < state.currentTerm) delete state.receiving;
    reference.onInstallSnapshot(state, from, message, world);
  },
};
