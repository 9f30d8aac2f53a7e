/** Discards a snapshot that is finished during an election. The node keeps its log, and takes another snapshot later. */
import type { Snapshots } from '@weekend/raft';
import { snapshots as reference } from '../snapshots.ts';

export const snapshots: Snapshots = {
  ...reference,
  onWritten(state, snapshot, world) {
    if (state.role.kind !== 'candidate') reference.onWritten(state, snapshot, world);
  },
};
