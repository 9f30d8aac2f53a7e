/** Uses the part number of an older snapshot for a newer one, if the newer one has this part. */
import type { Snapshots } from '@weekend/raft';
import { snapshots as reference } from '../snapshots.ts';

export const snapshots: Snapshots = {
  ...reference,
  sendSnapshot(state, peer, world) {
    const next = state.role.kind === 'leader' && state.role.nextChunk?.[peer];
    if (next && state.snapshot && next.chunk < state.snapshot.chunks.length) next.lastIndex = state.snapshot.lastIndex;
    reference.sendSnapshot(state, peer, world);
  },
};
