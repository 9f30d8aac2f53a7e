/** Sends nothing to a follower whose last reply was about an earlier snapshot (§7). */
import type { Snapshots } from '@weekend/raft';
import { snapshots as reference } from '../../snapshots.ts';

export const snapshots: Snapshots = {
  ...reference,

  sendSnapshot(state, peer, world) {
    const next = state.role.kind === 'leader' ? state.role.nextChunk?.[peer] : undefined;
    if (!next || next.lastIndex === state.snapshot?.lastIndex) reference.sendSnapshot(state, peer, world);
  },
};
