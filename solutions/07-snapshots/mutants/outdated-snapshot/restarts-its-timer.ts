/** Lets an outdated leader delay the next election. */
import type { Snapshots } from '@weekend/raft';
import { snapshots as reference } from '../../snapshots.ts';

export const snapshots: Snapshots = {
  ...reference,
  onInstallSnapshot(state, from, message, world) {
    world.setTimer('election', 150, 300);
    reference.onInstallSnapshot(state, from, message, world);
  },
};
