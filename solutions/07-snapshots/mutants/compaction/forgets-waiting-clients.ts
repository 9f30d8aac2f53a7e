/** Forgets the waiting clients when it has written a snapshot, so they get no reply (§8). */
import type { Snapshots } from '@weekend/raft';
import { snapshots as mainPath } from '../../main-path.ts';

export const snapshots: Snapshots = {
  ...mainPath,

  onWritten(state, snapshot, world) {
    mainPath.onWritten(state, snapshot, world);
    state.kv.writes = [];
    state.kv.reads = [];
  },
};
