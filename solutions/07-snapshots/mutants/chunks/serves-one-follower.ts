/** Sends its snapshot to one follower in each term. */
import type { Snapshots } from '@weekend/raft';
import { snapshots as reference } from '../../snapshots.ts';

export const snapshots: Snapshots = {
  ...reference,
  sendSnapshot(state, peer, world) {
    const next = state.role.kind === 'leader' ? state.role.nextChunk : undefined;
    if (!next || next[peer]) reference.sendSnapshot(state, peer, world);
  },
};
