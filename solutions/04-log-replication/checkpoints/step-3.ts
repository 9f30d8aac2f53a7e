/** A correct file after step 3. `npm run stubs` generates it. */
import { notWritten } from '@weekend/protocol';
import { entriesAfter, lastIndex, type Replication, replaceAfter, type State, termAt } from '@weekend/raft';

// The framework handles a newer term first, with stage 03, and applies the entries up to `commitIndex` afterwards.
// On a leader, it calls `sendEntries` for each follower, after a command and for every heartbeat.
export const logReplication: Replication = {
  onElected(state) {
    // Only a leader's role has `nextIndex` and `matchIndex`, so the compiler needs this check.
    if (state.role.kind !== 'leader') return;
    for (const peer of state.peers) {
      // §5.3: the leader guesses that the follower has the whole log, so that it need not send all entries again.
      state.role.nextIndex[peer] = lastIndex(state.log) + 1;
      // Figure 2: `matchIndex` is what the follower has confirmed. A guess could count copies that do not exist.
      state.role.matchIndex[peer] = 0;
    }
  },

  onCommand(state, command, world) {
    // §5.3: only the leader creates entries. Otherwise, two commands could get the same index and term.
    if (state.role.kind !== 'leader') return null;
    // Figure 2: without the save, a crash would erase the leader's own copy of the entry.
    world.save({ log: replaceAfter(state.log, lastIndex(state.log), [{ term: state.currentTerm, command }]) });
    return lastIndex(state.log);
  },

  onAppendEntries(state, from, message, world) {
    const { prevLogIndex, entries } = message;
    // §5.1: a leader of an older term could overwrite entries that a newer leader has committed.
    // §5.3: if the previous entry is missing or has another term, the new entries would follow a wrong history.
    if (message.term < state.currentTerm || termAt(state.log, prevLogIndex) !== message.prevLogTerm) {
      world.send(from, { kind: 'AppendEntriesReply', term: state.currentTerm, success: false, matchIndex: 0 });
      return;
    }
    // §5.3: the log is replaced only from the first entry that is missing or has another term, if there is one.
    // Otherwise, a late message with fewer entries would delete entries that this node has already confirmed.
    const first = entries.findIndex((entry, i) => termAt(state.log, prevLogIndex + 1 + i) !== entry.term);
    if (first >= 0) world.save({ log: replaceAfter(state.log, prevLogIndex + first, entries.slice(first)) });
    // The leader relies on this number, so it covers only the entries that are known to equal the leader's.
    const matchIndex = prevLogIndex + entries.length;
    // Figure 2: without `min`, this node could commit an entry after `matchIndex` that the leader does not have.
    // Without `max`, a late message could lower `commitIndex`.
    state.commitIndex = Math.max(state.commitIndex, Math.min(message.leaderCommit, matchIndex));
    world.send(from, { kind: 'AppendEntriesReply', term: state.currentTerm, success: true, matchIndex });
  },

  sendEntries: () => notWritten('sendEntries – send a follower the entries that it needs'),
  onAppendEntriesReply: () => notWritten('onAppendEntriesReply – update the follower’s indexes, and commit entries'),
};
