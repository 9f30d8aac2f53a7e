/** Drops the parts of the current leader when a part of an outdated leader arrives. */
import type { Snapshots } from '@weekend/raft';
import { snapshots as reference } from '../../snapshots.ts';

export const snapshots: Snapshots = {
  ...reference,
  onInstallSnapshot(state, from, message, world) {
    if (state.receiving?.term !== message.term) delete state.receiving;
    reference.onInstallSnapshot(state, from, message, world);
  },
};
