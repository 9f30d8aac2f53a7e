/**
 * The solution of this stage's main path: a correct file after step 6. `npm run stubs` generates it.
 * The further steps are solved in ../log-replication.ts.
 */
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
    // In a cluster of one node, no reply ever arrives. The leader's own copy is already a majority.
    commit(state);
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

  sendEntries(state, peer, world) {
    if (state.role.kind !== 'leader') return;
    // §5.3: the follower checks the entry before the new ones. If that entry matches, all earlier ones match too.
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
    // A reply of an older term can confirm entries that have since been replaced, in this log or the follower's.
    if (state.role.kind !== 'leader' || message.term !== state.currentTerm) return;
    const next = state.role.nextIndex[from] ?? 1;
    const match = state.role.matchIndex[from] ?? 0;
    if (message.success) {
      // Replies can arrive out of order. Without `max`, a late one would make the leader send entries again.
      state.role.matchIndex[from] = Math.max(match, message.matchIndex);
      state.role.nextIndex[from] = Math.max(next, message.matchIndex + 1);
      commit(state);
    } else if (next - 1 > match) {
      // §5.3: after a refusal, the leader goes back one entry and retries, until both logs match.
      // It stops above `match`. Otherwise, late refusals would take it back into confirmed entries, or below 1.
      state.role.nextIndex[from] = next - 1;
      logReplication.sendEntries(state, from, world);
    }
  },
};

function commit(state: State): void {
  if (state.role.kind !== 'leader') return;
  // §5.3: committing an entry also commits all earlier ones, so the search begins at the end of the log.
  for (let index = lastIndex(state.log); index > state.commitIndex; index--) {
    const copies = 1 + Object.values(state.role.matchIndex).filter((match) => match >= index).length;
    // §5.4.2, Figure 8: a later leader can still replace an entry of an older term, although a majority has it.
    const isOwnTerm = termAt(state.log, index) === state.currentTerm;
    // §5.4: each later leader needs a vote from this majority. With half or fewer, it could win without the entry.
    if (isOwnTerm && copies > (state.peers.length + 1) / 2) {
      state.commitIndex = index;
      break;
    }
  }
}
