/** Ignores a leader that is not in `state.peers`, although only its snapshot can add it there. */
import type { Snapshots } from '@weekend/raft';
import { snapshots as reference } from '../../snapshots.ts';

export const snapshots: Snapshots = {
  ...reference,

  onInstallSnapshot(state, from, message, world) {
    if (state.peers.includes(from)) reference.onInstallSnapshot(state, from, message, world);
  },
};
