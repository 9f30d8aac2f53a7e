/** Ignores a newer snapshot that has fewer parts than its own. After many deletes, the follower never catches up. */
import type { Snapshots } from '@weekend/raft';
import { snapshots as reference } from '../../snapshots.ts';

export const snapshots: Snapshots = {
  ...reference,

  onInstallSnapshot(state, from, message, world) {
    const { chunks = [], lastIndex = 0 } = state.snapshot ?? {};
    if (message.chunkCount >= chunks.length || message.snapshot.lastIndex <= lastIndex)
      reference.onInstallSnapshot(state, from, message, world);
  },
};
