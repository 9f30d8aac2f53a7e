/** Serves one follower at a time, without a timeout. If that follower stops, no other one gets the snapshot. */
import type { Snapshots } from '@weekend/raft';
import { snapshots as reference } from '../../snapshots.ts';

export const snapshots: Snapshots = {
  ...reference,

  sendSnapshot(state, peer, world) {
    if (state.role.kind !== 'leader') return;
    const { nextChunk, matchIndex } = state.role;
    const active = state.peers.find((node) => (nextChunk?.[node]?.lastIndex ?? 0) > (matchIndex[node] ?? 0));
    if ((active ?? peer) === peer) reference.sendSnapshot(state, peer, world);
  },
};
