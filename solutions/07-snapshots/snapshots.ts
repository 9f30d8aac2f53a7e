/**
 * 07 · Snapshots (§7; dissertation, chapter 5).
 *
 * Each handler changes `state` directly, uses `world` for everything else, and returns nothing, except for `take`.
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

// why: The framework writes what `take` returns, and calls `sendSnapshot` until a follower has the whole snapshot.
// why: When a part arrives from the current leader, the framework first updates this node's term, role and election timer.
export const snapshots: Snapshots = {
  // step 1
  /** §7. Entries were applied. Return what to write to a snapshot, or null if it is not time yet. */
  take(state) {
    // stub: decide whether it is time for a snapshot, and return its content
    // why: §7: the data contains exactly the applied entries. With a later index, the snapshot would lose writes.
    const lastIndex = state.lastApplied;
    if (lastIndex - (state.snapshot?.lastIndex ?? 0) < state.compactAfter) return null;
    const lastTerm = termAt(state.log, lastIndex) ?? 0;
    const { members } = membersAt(state, lastIndex);
    return { lastIndex, lastTerm, members, machine: state.kv.machine };
  },

  // step 2
  /**
   * §7. The snapshot is complete. While it was being written, the node may have applied more entries. Remove the log up to
   * `snapshot.lastIndex`.
   */
  onWritten(state, snapshot, world) {
    // stub: remove the entries from the log that are in the snapshot
    // why: Entries can arrive while the snapshot is written. It does not contain them, so the log must keep them.
    state.log = logAfter(snapshot, entriesAfter(state.log, snapshot.lastIndex));
    state.snapshot = snapshot;
    world.save({ snapshot, log: state.log });
  },

  // step 3
  /** The node starts with this snapshot on its disk. `state.log` continues after it. */
  onRestored(state, snapshot) {
    // stub: restore the state of this node from its snapshot
    state.kv.machine = machineOf(snapshot.chunks);
    // why: The snapshot's entries are committed and applied. Later entries may still be replaced, so they must wait.
    state.lastApplied = snapshot.lastIndex;
    state.commitIndex = snapshot.lastIndex;
  },

  // step 4
  /** Figure 13, sender. `peer` needs entries that this leader has compacted. Send the next part of the snapshot. */
  sendSnapshot(state, peer, world) {
    // stub: send the next part of the snapshot to a follower that is far behind
    if (state.role.kind !== 'leader' || !state.snapshot) return;
    const { chunks, ...snapshot } = state.snapshot;
    // step 4 to 5 only: const chunk = 0;
    // step 6
    const request = state.role.nextChunk?.[peer];
    // step 6
    // why: A request for a part of an older snapshot is useless now, so the transfer restarts at part 0.
    const chunk = request?.lastIndex === snapshot.lastIndex ? request.chunk : 0;
    const part = { chunk, chunkCount: chunks.length, data: chunks[chunk] ?? '' };
    world.send(peer, { kind: 'InstallSnapshot', term: state.currentTerm, leaderId: state.me, snapshot, ...part });
  },

  // step 4
  /** Figure 13, receiver. A part of a snapshot arrived. Its sender may be an outdated leader. */
  onInstallSnapshot(state, from, message, world) {
    // stub: store this part, and install the snapshot when all parts have arrived
    const term = state.currentTerm;
    const { lastIndex, lastTerm } = message.snapshot;
    // step 5
    // why: Figure 13, rule 1: an outdated leader could interrupt the transfer from the current leader.
    if (message.term < term) {
      world.send(from, { kind: 'InstallSnapshotReply', term, lastIndex, nextChunk: 0 });
      return;
    }
    // why: Figure 13, rule 6: a log with the snapshot's last entry stays. The leader may have counted later entries.
    // why: The test of `commitIndex` is optional here. A node that forgets the terms of compacted entries needs it.
    if (termAt(state.log, lastIndex) === lastTerm || lastIndex <= state.commitIndex) {
      // why: A snapshot has only committed entries. Without this line, the node learns so from the next heartbeat.
      state.commitIndex = Math.max(state.commitIndex, lastIndex);
      world.send(from, { kind: 'AppendEntriesReply', term, success: true, matchIndex: lastIndex });
      return;
    }
    // step 4 to 5 only: const chunks = [message.data];
    // step 6
    const chunks = storePart(state, message);
    // step 6
    if (chunks.length < message.chunkCount) {
      world.send(from, { kind: 'InstallSnapshotReply', term, lastIndex, nextChunk: chunks.length });
      return;
    }
    // step 6
    delete state.receiving;
    const snapshot = { ...message.snapshot, chunks };
    // why: Figure 13, rule 7: this log ends before the snapshot or conflicts with it, so none of its entries stays.
    state.log = logAfter(snapshot, []);
    state.snapshot = snapshot;
    snapshots.onRestored(state, snapshot);
    world.save({ snapshot, log: state.log });
    world.send(from, { kind: 'AppendEntriesReply', term, success: true, matchIndex: lastIndex });
  },

  // step 6
  /** Figure 13, sender. A reply arrived: the follower needs part `nextChunk` next. The reply can be late, or a repetition. */
  onInstallSnapshotReply(state, from, message, _world) {
    // stub: remember which part the follower needs next
    if (state.role.kind !== 'leader') return;
    // why: A late reply of an older term, or about an older snapshot, would make the leader send an unneeded part.
    if (message.term !== state.currentTerm) return;
    if (message.lastIndex !== state.snapshot?.lastIndex) return;
    const request = { lastIndex: message.lastIndex, chunk: message.nextChunk };
    state.role.nextChunk = { ...state.role.nextChunk, [from]: request };
  },
};

/** Stores the message's part if it is the next one. Returns all stored parts of its snapshot. */
function storePart(state: State, message: InstallSnapshot): string[] {
  const term = state.currentTerm;
  const { lastIndex } = message.snapshot;
  // why: Parts of different snapshots must not be mixed, or the restored data would be damaged.
  if (state.receiving?.term !== term || state.receiving.lastIndex !== lastIndex)
    state.receiving = { term, lastIndex, chunks: [] };
  const { chunks } = state.receiving;
  // why: Parts can be repeated or lost, so only the next part is stored.
  if (message.chunk === chunks.length) chunks.push(message.data);
  return chunks;
}
