/** Keeps its parts if a new leader sends a snapshot of the same size and last term. It installs a mixture (Figure 13). */
import type { Snapshots, State } from '@weekend/raft';
import { snapshots as reference } from '../../snapshots.ts';

export const snapshots: Snapshots = {
  ...reference,

  onInstallSnapshot(state: State & { shape?: string }, from, message, world) {
    const { term, snapshot, chunkCount } = message;
    const shape = `${snapshot.lastTerm} ${chunkCount}`;
    if (state.receiving && state.receiving.term < term && state.shape === shape)
      Object.assign(state.receiving, { term, lastIndex: snapshot.lastIndex });
    state.shape = shape;
    reference.onInstallSnapshot(state, from, message, world);
  },
};
