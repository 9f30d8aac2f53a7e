/** A correct file after step 1. `npm run stubs` generates it. */
import { notWritten } from '@weekend/protocol';
import {
  entriesAfter,
  type InstallSnapshot,
  logAfter,
  machineOf,
  membersAt,
  type Snapshots,
  type State,
  termAt,
} from '@weekend/raft';

// The framework writes what `take` returns, and calls `sendSnapshot` until a follower has the whole snapshot.
// When a part arrives from the current leader, the framework first updates this node's term, role and election timer.
export const snapshots: Snapshots = {
  take(state) {
    // §7: the data contains exactly the applied entries. With a later index, the snapshot would lose writes.
    const lastIndex = state.lastApplied;
    if (lastIndex - (state.snapshot?.lastIndex ?? 0) < state.compactAfter) return null;
    const lastTerm = termAt(state.log, lastIndex) ?? 0;
    const { members } = membersAt(state, lastIndex);
    return { lastIndex, lastTerm, members, machine: state.kv.machine };
  },

  onWritten: () => notWritten('onWritten – remove the entries from the log that are in the snapshot'),
  onRestored: () => notWritten('onRestored – restore the state of this node from its snapshot'),
  sendSnapshot: () => notWritten('sendSnapshot – send the next part of the snapshot to a follower that is far behind'),
  onInstallSnapshot: () =>
    notWritten('onInstallSnapshot – store this part, and install the snapshot when all parts have arrived'),
  onInstallSnapshotReply: () => notWritten('onInstallSnapshotReply – remember which part the follower needs next'),
};
