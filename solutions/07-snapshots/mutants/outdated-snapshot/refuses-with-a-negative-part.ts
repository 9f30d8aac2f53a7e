/** Replies to an outdated leader with `nextChunk` -1. A real node drops this message. */
import type { Snapshots } from '@weekend/raft';
import { snapshots as reference } from '../../snapshots.ts';

export const snapshots: Snapshots = {
  ...reference,

  onInstallSnapshot(state, from, message, world) {
    const { currentTerm: term } = state;
    if (message.term < term) world.send(from, { kind: 'InstallSnapshotReply', term, lastIndex: 0, nextChunk: -1 });
    else reference.onInstallSnapshot(state, from, message, world);
  },
};
