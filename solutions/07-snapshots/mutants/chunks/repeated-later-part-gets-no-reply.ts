/** Ignores a repeated part, except for part 0. If one reply is lost, the leader repeats that part forever. */
import type { Snapshots } from '@weekend/raft';
import { snapshots as reference } from '../../snapshots.ts';

export const snapshots: Snapshots = {
  ...reference,

  onInstallSnapshot(state, from, message, world) {
    const { term, lastIndex, chunks = [] } = state.receiving ?? {};
    const isStored = term === message.term && lastIndex === message.snapshot.lastIndex && message.chunk < chunks.length;
    if (!isStored || message.chunk === 0) reference.onInstallSnapshot(state, from, message, world);
  },
};
