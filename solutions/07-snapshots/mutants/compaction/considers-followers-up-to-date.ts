/** Assumes after compaction that every follower stores the removed entries. */
import type { Snapshots } from '@weekend/raft';
import { snapshots as reference } from '../../snapshots.ts';

export const snapshots: Snapshots = {
  ...reference,
  onWritten(state, snapshot, world) {
    reference.onWritten(state, snapshot, world);
    if (state.role.kind !== 'leader') return;
    for (const peer of state.peers)
      state.role.matchIndex[peer] = Math.max(state.role.matchIndex[peer] ?? 0, snapshot.lastIndex);
  },
};
