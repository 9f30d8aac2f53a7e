/**
 * The solution of this stage's main path: a correct file after step 6. `npm run stubs` generates it.
 * No further step needs code.
 */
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

  sendSnapshot(state, peer, world) {
    if (state.role.kind !== 'leader' || !state.snapshot) return;
    const { chunks, ...snapshot } = state.snapshot;
    const request = state.role.nextChunk?.[peer];
    // A request for a part of an older snapshot is useless now, so the transfer restarts at part 0.
    const chunk = request?.lastIndex === snapshot.lastIndex ? request.chunk : 0;
    const part = { chunk, chunkCount: chunks.length, data: chunks[chunk] ?? '' };
    world.send(peer, { kind: 'InstallSnapshot', term: state.currentTerm, leaderId: state.me, snapshot, ...part });
  },

  onInstallSnapshot(state, from, message, world) {
    const term = state.currentTerm;
    const { lastIndex, lastTerm } = message.snapshot;
    // Figure 13, rule 1: an outdated leader could interrupt the transfer from the current leader.
    if (message.term < term) {
      world.send(from, { kind: 'InstallSnapshotReply', term, lastIndex, nextChunk: 0 });
      return;
    }
    // Figure 13, rule 6: a log with the snapshot's last entry stays. The leader may have counted later entries.
    // The test of `commitIndex` is optional here. A node that forgets the terms of compacted entries needs it.
    if (termAt(state.log, lastIndex) === lastTerm || lastIndex <= state.commitIndex) {
      // A snapshot has only committed entries. Without this line, the node learns so from the next heartbeat.
      state.commitIndex = Math.max(state.commitIndex, lastIndex);
      world.send(from, { kind: 'AppendEntriesReply', term, success: true, matchIndex: lastIndex });
      return;
    }
    const chunks = storePart(state, message);
    if (chunks.length < message.chunkCount) {
      world.send(from, { kind: 'InstallSnapshotReply', term, lastIndex, nextChunk: chunks.length });
      return;
    }
    delete state.receiving;
    const snapshot = { ...message.snapshot, chunks };
    // Figure 13, rule 7: this log ends before the snapshot or conflicts with it, so none of its entries stays.
    state.log = logAfter(snapshot, []);
    state.snapshot = snapshot;
    snapshots.onRestored(state, snapshot);
    world.save({ snapshot, log: state.log });
    world.send(from, { kind: 'AppendEntriesReply', term, success: true, matchIndex: lastIndex });
  },

  onInstallSnapshotReply(state, from, message, _world) {
    if (state.role.kind !== 'leader') return;
    // A late reply of an older term, or about an older snapshot, would make the leader send an unneeded part.
    if (message.term !== state.currentTerm) return;
    if (message.lastIndex !== state.snapshot?.lastIndex) return;
    const request = { lastIndex: message.lastIndex, chunk: message.nextChunk };
    state.role.nextChunk = { ...state.role.nextChunk, [from]: request };
  },
};

function storePart(state: State, message: InstallSnapshot): string[] {
  const term = state.currentTerm;
  const { lastIndex } = message.snapshot;
  // Parts of different snapshots must not be mixed, or the restored data would be damaged.
  if (state.receiving?.term !== term || state.receiving.lastIndex !== lastIndex)
    state.receiving = { term, lastIndex, chunks: [] };
  const { chunks } = state.receiving;
  // Parts can be repeated or lost, so only the next part is stored.
  if (message.chunk === chunks.length) chunks.push(message.data);
  return chunks;
}
