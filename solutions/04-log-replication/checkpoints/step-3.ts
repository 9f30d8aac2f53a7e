/** A correct file after step 3. `npm run stubs` generates it. */
import { notWritten } from '@weekend/protocol';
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

  sendEntries: () => notWritten('sendEntries – send a follower the entries that it needs'),
  onAppendEntriesReply: () => notWritten('onAppendEntriesReply – update the follower’s indexes, and commit entries'),
};
