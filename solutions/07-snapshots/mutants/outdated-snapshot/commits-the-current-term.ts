/** Commits its whole log if the log ends in the term of the sender. A majority may not store these entries (§5.3). */
import { lastTerm, type Snapshots } from '@weekend/raft';
import { snapshots as reference } from '../../snapshots.ts';

export const snapshots: Snapshots = {
  ...reference,

  onInstallSnapshot(state, from, message, world) {
    reference.onInstallSnapshot(state, from, message, world);
    if (message.term === state.currentTerm && lastTerm(state.log) === message.term)
      state.commitIndex = state.log.length;
  },
};
