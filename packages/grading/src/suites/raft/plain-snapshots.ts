/** Short and correct snapshots, for the tests that need a snapshot without the student's handlers. */
import { entriesAfter, logAfter, machineOf, membersAt, type Snapshots, termAt } from '@weekend/raft';

/** Copies each compacted log into a usual array. The checks read all entries, which is slow in the result of `logAfter`. */
export const plainSnapshots: Snapshots = {
  take(state) {
    const lastIndex = state.lastApplied;
    if (lastIndex - (state.snapshot?.lastIndex ?? 0) < state.compactAfter) return null;
    const { members } = membersAt(state, lastIndex);
    return { lastIndex, lastTerm: termAt(state.log, lastIndex) ?? 0, members, machine: state.kv.machine };
  },

  onWritten(state, snapshot, world) {
    state.log = [...logAfter(snapshot, entriesAfter(state.log, snapshot.lastIndex))];
    state.snapshot = snapshot;
    world.save({ snapshot, log: state.log });
  },

  onRestored(state, snapshot) {
    state.log = [...state.log];
    state.kv.machine = machineOf(snapshot.chunks);
    state.lastApplied = snapshot.lastIndex;
    state.commitIndex = snapshot.lastIndex;
  },

  sendSnapshot(state, peer, world) {
    if (state.role.kind !== 'leader' || !state.snapshot) return;
    const { chunks, ...snapshot } = state.snapshot;
    const next = state.role.nextChunk?.[peer];
    const chunk = next?.lastIndex === snapshot.lastIndex ? next.chunk : 0;
    const part = { chunk, chunkCount: chunks.length, data: chunks[chunk] ?? '' };
    world.send(peer, { kind: 'InstallSnapshot', term: state.currentTerm, leaderId: state.me, snapshot, ...part });
  },

  onInstallSnapshot(state, from, message, world) {
    const term = state.currentTerm;
    const { lastIndex, lastTerm } = message.snapshot;
    if (message.term < term) {
      world.send(from, { kind: 'InstallSnapshotReply', term, lastIndex, nextChunk: 0 });
      return;
    }
    if (termAt(state.log, lastIndex) !== lastTerm) {
      if (state.receiving?.term !== term || state.receiving.lastIndex !== lastIndex) delete state.receiving;
      state.receiving ??= { term, lastIndex, chunks: [] };
      const { chunks } = state.receiving;
      if (message.chunk === chunks.length) chunks.push(message.data);
      if (chunks.length < message.chunkCount) {
        world.send(from, { kind: 'InstallSnapshotReply', term, lastIndex, nextChunk: chunks.length });
        return;
      }
      delete state.receiving;
      state.snapshot = { ...message.snapshot, chunks };
      state.log = logAfter(state.snapshot, []);
      plainSnapshots.onRestored(state, state.snapshot);
      world.save({ snapshot: state.snapshot, log: state.log });
    }
    world.send(from, { kind: 'AppendEntriesReply', term, success: true, matchIndex: lastIndex });
  },

  onInstallSnapshotReply(state, from, message) {
    if (state.role.kind !== 'leader') return;
    const request = { lastIndex: message.lastIndex, chunk: message.nextChunk };
    state.role.nextChunk = { ...state.role.nextChunk, [from]: request };
  },
};
