/** A correct file after step 6. `npm run stubs` generates it. */
import { entriesAfter, lastIndex, type Replication, replaceAfter, type State, termAt } from '@weekend/raft';

export const logReplication: Replication = {
  onElected(state) {
    if (state.role.kind !== 'leader') return;
    for (const peer of state.peers) {
      state.role.nextIndex[peer] = lastIndex(state.log) + 1;
      state.role.matchIndex[peer] = 0;
    }
  },

  onCommand(state, command, world) {
    if (state.role.kind !== 'leader') return null;
    world.save({ log: replaceAfter(state.log, lastIndex(state.log), [{ term: state.currentTerm, command }]) });
    commit(state);
    return lastIndex(state.log);
  },

  onAppendEntries(state, from, message, world) {
    const { prevLogIndex, entries } = message;
    if (message.term < state.currentTerm || termAt(state.log, prevLogIndex) !== message.prevLogTerm) {
      world.send(from, { kind: 'AppendEntriesReply', term: state.currentTerm, success: false, matchIndex: 0 });
      return;
    }
    const first = entries.findIndex((entry, i) => termAt(state.log, prevLogIndex + 1 + i) !== entry.term);
    if (first >= 0) world.save({ log: replaceAfter(state.log, prevLogIndex + first, entries.slice(first)) });
    const matchIndex = prevLogIndex + entries.length;
    state.commitIndex = Math.max(state.commitIndex, Math.min(message.leaderCommit, matchIndex));
    world.send(from, { kind: 'AppendEntriesReply', term: state.currentTerm, success: true, matchIndex });
  },

  sendEntries(state, peer, world) {
    if (state.role.kind !== 'leader') return;
    const prevLogIndex = (state.role.nextIndex[peer] ?? 1) - 1;
    world.send(peer, {
      kind: 'AppendEntries',
      term: state.currentTerm,
      leaderId: state.me,
      prevLogIndex,
      prevLogTerm: termAt(state.log, prevLogIndex) ?? 0,
      entries: entriesAfter(state.log, prevLogIndex),
      leaderCommit: state.commitIndex,
    });
  },

  onAppendEntriesReply(state, from, message, world) {
    if (state.role.kind !== 'leader' || message.term !== state.currentTerm) return;
    const [next = 1, match = 0] = [state.role.nextIndex[from], state.role.matchIndex[from]];
    if (message.success) {
      state.role.matchIndex[from] = Math.max(match, message.matchIndex);
      state.role.nextIndex[from] = Math.max(next, message.matchIndex + 1);
      commit(state);
    } else if (next - 1 > match) {
      state.role.nextIndex[from] = next - 1;
      logReplication.sendEntries(state, from, world);
    }
  },
};

function commit(state: State): void {
  if (state.role.kind !== 'leader') return;
  for (let index = lastIndex(state.log); index > state.commitIndex; index--) {
    const copies = 1 + Object.values(state.role.matchIndex).filter((match) => match >= index).length;
    const isOwnTerm = termAt(state.log, index) === state.currentTerm;
    if (isOwnTerm && copies > (state.peers.length + 1) / 2) state.commitIndex = index;
  }
}
