/** Sets `commitIndex` to the end of each snapshot that its log has, although it has applied later entries. */
import { type Snapshots, termAt } from '@weekend/raft';
import { snapshots as reference } from '../../snapshots.ts';

export const snapshots: Snapshots = {
  ...reference,
  onInstallSnapshot(state, from, message, world) {
    const { lastIndex, lastTerm } = message.snapshot;
    reference.onInstallSnapshot(state, from, message, world);
    if (termAt(state.log, lastIndex) === lastTerm) state.commitIndex = lastIndex;
  },
};
