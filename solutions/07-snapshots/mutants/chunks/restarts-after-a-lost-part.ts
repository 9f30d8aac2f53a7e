/** The leader sends part 0 after a lost part, and the follower then drops its stored parts. */
import type { Snapshots } from '@weekend/raft';
import { snapshots as reference } from '../../snapshots.ts';

export const snapshots: Snapshots = {
  ...reference,
  sendSnapshot(state, peer, world) {
    reference.sendSnapshot(state, peer, world);
    if (state.role.kind === 'leader') delete state.role.nextChunk?.[peer];
  },
  onInstallSnapshot(state, from, message, world) {
    if (message.term === state.currentTerm && message.chunk === 0) delete state.receiving;
    reference.onInstallSnapshot(state, from, message, world);
  },
};
