/** Compacts its log no longer after it has sent a snapshot to a follower. */
import type { Snapshots } from '@weekend/raft';
import { snapshots as reference } from '../../snapshots.ts';

export const snapshots: Snapshots = {
  ...reference,
  onWritten(state, snapshot, world) {
    if (state.role.kind !== 'leader' || !state.role.nextChunk) reference.onWritten(state, snapshot, world);
  },
};
