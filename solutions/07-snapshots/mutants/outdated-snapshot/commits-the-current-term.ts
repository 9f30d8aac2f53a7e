/** Commits its whole log if the log ends in the term of the sender. A majority may not store these entries (§5.3). */
import { lastTerm, type Snapshots } from '@weekend/raft';
import { snapshots as mainPath } from '../../main-path.ts';

export const snapshots: Snapshots = {
  ...mainPath,

  onInstallSnapshot(state, from, message, world) {
    mainPath.onInstallSnapshot(state, from, message, world);
    if (message.term === state.currentTerm && lastTerm(state.log) === message.term)
      state.commitIndex = state.log.length;
  },
};
