/** Sends each part also to the followers that do not need it. */
import type { Snapshots } from '@weekend/raft';
import { snapshots as reference } from '../snapshots.ts';

export const snapshots: Snapshots = {
  ...reference,
  sendSnapshot(state, _peer, world) {
    for (const peer of state.peers) reference.sendSnapshot(state, peer, world);
  },
};
