/** Never goes back to an entry that all peers store. A new voter that misses such an entry never catches up. */
import { type Leader, lastTerm, type Replication } from '@weekend/raft';
import { logReplication as mainPath } from '../../main-path.ts';

type WithNotes = Leader & { notes: { storedByAll: number; peers?: string[] } };

export const logReplication: Replication = {
  ...mainPath,

  onElected(state, world) {
    const role = state.role as WithNotes;
    if (lastTerm(state.log) !== state.currentTerm) role.notes = { storedByAll: 0 };
    role.notes.peers = [...state.peers];
    mainPath.onElected(state, world);
  },

  onAppendEntriesReply(state, from, message, world) {
    if (state.role.kind !== 'leader') return;
    const { notes, nextIndex, matchIndex } = state.role as WithNotes;
    if (!message.success && (nextIndex[from] ?? 1) - 1 <= notes.storedByAll) return;
    mainPath.onAppendEntriesReply(state, from, message, world);
    const indexes = notes.peers?.map((peer) => matchIndex[peer] ?? 0) ?? [0];
    notes.storedByAll = Math.max(notes.storedByAll, Math.min(...indexes));
  },
};
