/** 07 · Snapshots: the file that the steps of the task lead to. */
import { entriesAfter, logAfter, machineOf, membersAt, type Snapshots, termAt } from '@weekend/raft';

export const snapshots: Snapshots = {
  // step 1
  take(state) {
    const lastIndex = state.lastApplied;
    if (lastIndex - (state.snapshot?.lastIndex ?? 0) < state.compactAfter) return null;
    const { members } = membersAt(state, lastIndex);
    return { lastIndex, lastTerm: termAt(state.log, lastIndex) ?? 0, members, machine: state.kv.machine };
  },

  // step 2
  onWritten(state, snapshot, world) {
    state.log = logAfter(snapshot, entriesAfter(state.log, snapshot.lastIndex));
    state.snapshot = snapshot;
    world.save({ snapshot, log: state.log });
  },

  // step 3
  onRestored(state, snapshot) {
    state.kv.machine = machineOf(snapshot.chunks);
    state.lastApplied = snapshot.lastIndex;
    state.commitIndex = snapshot.lastIndex;
  },

  // step 4
  sendSnapshot(state, peer, world) {
    if (state.role.kind !== 'leader' || !state.snapshot) return;
    const { chunks, ...snapshot } = state.snapshot;
    // step 4 to 5 only: const chunk = 0;
    // step 6
    const next = state.role.nextChunk?.[peer];
    // step 6
    const chunk = next?.lastIndex === snapshot.lastIndex ? next.chunk : 0;
    const part = { chunk, chunkCount: chunks.length, data: chunks[chunk] ?? '' };
    world.send(peer, { kind: 'InstallSnapshot', term: state.currentTerm, leaderId: state.me, snapshot, ...part });
  },

  // step 4
  onInstallSnapshot(state, from, message, world) {
    const term = state.currentTerm;
    const { lastIndex, lastTerm } = message.snapshot;
    // step 5
    if (message.term < term) {
      world.send(from, { kind: 'InstallSnapshotReply', term, lastIndex, nextChunk: 0 });
      return;
    }
    if (termAt(state.log, lastIndex) !== lastTerm) {
      // step 6
      if (state.receiving?.term !== term || state.receiving.lastIndex !== lastIndex) delete state.receiving;
      // step 6
      state.receiving ??= { term, lastIndex, chunks: [] };
      // step 4 to 5 only: const chunks = [message.data];
      // step 6
      const { chunks } = state.receiving;
      // step 6
      if (message.chunk === chunks.length) chunks.push(message.data);
      // step 6
      if (chunks.length < message.chunkCount) {
        world.send(from, { kind: 'InstallSnapshotReply', term, lastIndex, nextChunk: chunks.length });
        return;
      }
      // step 6
      delete state.receiving;
      state.snapshot = { ...message.snapshot, chunks };
      state.log = logAfter(state.snapshot, []);
      snapshots.onRestored(state, state.snapshot);
      world.save({ snapshot: state.snapshot, log: state.log });
    }
    world.send(from, { kind: 'AppendEntriesReply', term, success: true, matchIndex: lastIndex });
  },

  // step 6
  onInstallSnapshotReply(state, from, message) {
    if (state.role.kind !== 'leader') return;
    const request = { lastIndex: message.lastIndex, chunk: message.nextChunk };
    state.role.nextChunk = { ...state.role.nextChunk, [from]: request };
  },
};
