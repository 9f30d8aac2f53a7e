/** Forgets the waiting clients when it has written a snapshot, so they get no reply (§8). */
import type { Snapshots } from '@weekend/raft';
import { snapshots as reference } from '../../snapshots.ts';

export const snapshots: Snapshots = {
  ...reference,

  onWritten(state, snapshot, world) {
    reference.onWritten(state, snapshot, world);
    state.kv.writes = [];
    state.kv.reads = [];
  },
};
