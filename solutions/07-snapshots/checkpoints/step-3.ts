/** A correct file after step 3. `npm run stubs` generates it. */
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

  onWritten(state, snapshot, world) {
    // Entries can arrive while the snapshot is written. It does not contain them, so the log must keep them.
    state.log = logAfter(snapshot, entriesAfter(state.log, snapshot.lastIndex));
    state.snapshot = snapshot;
    world.save({ snapshot, log: state.log });
  },

  onRestored(state, snapshot) {
    state.kv.machine = machineOf(snapshot.chunks);
    // The snapshot's entries are committed and applied. Later entries may still be replaced, so they must wait.
    state.lastApplied = snapshot.lastIndex;
    state.commitIndex = snapshot.lastIndex;
  },

  sendSnapshot: () => notWritten('sendSnapshot – send the next part of the snapshot to a follower that is far behind'),
  onInstallSnapshot: () =>
    notWritten('onInstallSnapshot – store this part, and install the snapshot when all parts have arrived'),
  onInstallSnapshotReply: () => notWritten('onInstallSnapshotReply – remember which part the follower needs next'),
};
