/** Requests the part after the one that has just arrived, even if earlier parts are missing. */
import { withChanges } from '@weekend/protocol';
import type { Snapshots } from '@weekend/raft';
import { snapshots as reference } from '../../snapshots.ts';

export const snapshots: Snapshots = {
  ...reference,
  onInstallSnapshot: (state, from, message, world) =>
    reference.onInstallSnapshot(
      state,
      from,
      message,
      withChanges(world, {
        send: (to, sent) =>
          world.send(to, sent.kind === 'InstallSnapshotReply' ? { ...sent, nextChunk: message.chunk + 1 } : sent),
      }),
    ),
};
