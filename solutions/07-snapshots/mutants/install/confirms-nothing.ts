/** Installs the snapshot but does not report to the leader up to which index it stores the log. */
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
        send(to, sent) {
          if (sent.kind !== 'AppendEntriesReply') world.send(to, sent);
        },
      }),
    ),
};
