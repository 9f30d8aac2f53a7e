/** Takes no snapshot until `onWritten` has run for the last one. But an installed snapshot can replace that one first. */
import type { Snapshots, State } from '@weekend/raft';
import { snapshots as reference } from '../../snapshots.ts';

export const snapshots: Snapshots = {
  ...reference,

  take(state: State & { isBusy?: boolean }) {
    if (state.isBusy) return null;
    const request = reference.take(state);
    state.isBusy = request !== null;
    return request;
  },

  onWritten(state: State & { isBusy?: boolean }, snapshot, world) {
    state.isBusy = false;
    reference.onWritten(state, snapshot, world);
  },
};
