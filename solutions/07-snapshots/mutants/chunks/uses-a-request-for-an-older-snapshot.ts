/** Takes each request for a part as a request for the current snapshot. */
import type { Snapshots } from '@weekend/raft';
import { snapshots as reference } from '../../snapshots.ts';

export const snapshots: Snapshots = {
  ...reference,
  onInstallSnapshotReply({ role, snapshot }, from, { nextChunk: chunk }) {
    if (role.kind === 'leader' && snapshot)
      role.nextChunk = { ...role.nextChunk, [from]: { lastIndex: snapshot.lastIndex, chunk } };
  },
};
