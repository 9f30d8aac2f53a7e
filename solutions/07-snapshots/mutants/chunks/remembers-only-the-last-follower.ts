/** Forgets the progress of the other followers with each reply, so two transfers disturb each other (§7). */
import type { Snapshots } from '@weekend/raft';
import { snapshots as reference } from '../../snapshots.ts';

export const snapshots: Snapshots = {
  ...reference,

  onInstallSnapshotReply(state, from, message, world) {
    if (state.role.kind === 'leader') state.role.nextChunk = {};
    reference.onInstallSnapshotReply(state, from, message, world);
  },
};
