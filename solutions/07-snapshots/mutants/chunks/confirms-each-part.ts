/** Does not return after it has requested the next part, so it also confirms a snapshot that it does not have yet. */
import type { Snapshots } from '@weekend/raft';
import { snapshots as reference } from '../../snapshots.ts';

export const snapshots: Snapshots = {
  ...reference,
  onInstallSnapshot(state, from, message, world) {
    reference.onInstallSnapshot(state, from, message, world);
    const { currentTerm: term, receiving } = state;
    if (receiving)
      world.send(from, { kind: 'AppendEntriesReply', term, success: true, matchIndex: receiving.lastIndex });
  },
};
