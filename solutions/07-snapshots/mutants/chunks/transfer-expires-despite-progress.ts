/** Drops a transfer that began more than 5 seconds ago, even if it makes progress. A large snapshot never arrives. */
import type { Snapshots, State } from '@weekend/raft';
import { snapshots as reference } from '../../snapshots.ts';

export const snapshots: Snapshots = {
  ...reference,

  onInstallSnapshot(state: State & { since?: number }, from, message, world) {
    if (world.now - (state.since ?? world.now) > 5_000) delete state.receiving;
    if (!state.receiving) state.since = world.now;
    reference.onInstallSnapshot(state, from, message, world);
  },
};
