/** Ignores a newer snapshot that has fewer parts than its own. After many deletes, the follower never catches up. */
import type { Snapshots } from '@weekend/raft';
import { snapshots as mainPath } from '../../main-path.ts';

export const snapshots: Snapshots = {
  ...mainPath,

  onInstallSnapshot(state, from, message, world) {
    const { chunks = [], lastIndex = 0 } = state.snapshot ?? {};
    if (message.chunkCount >= chunks.length || message.snapshot.lastIndex <= lastIndex)
      mainPath.onInstallSnapshot(state, from, message, world);
  },
};
