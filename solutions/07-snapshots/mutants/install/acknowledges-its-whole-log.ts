/** Acknowledges its whole log, although the leader may have other entries after the snapshot. */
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
          world.send(to, sent.kind === 'AppendEntriesReply' ? { ...sent, matchIndex: state.log.length } : sent),
      }),
    ),
};
