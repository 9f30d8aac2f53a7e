/** Forgets the progress of all other followers when one follower replies. */
import type { Snapshots } from '@weekend/raft';
import { snapshots as reference } from '../../snapshots.ts';

export const snapshots: Snapshots = {
  ...reference,
  onInstallSnapshotReply(state, from, message, world) {
    if (state.role.kind === 'leader') state.role.nextChunk = {};
    reference.onInstallSnapshotReply(state, from, message, world);
  },
};
