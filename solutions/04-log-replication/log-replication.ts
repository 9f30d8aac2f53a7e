/**
 * 04 · Log replication (§5.3, §5.4.2).
 *
 * Each handler changes `state` directly and uses `world` for everything else. Only `onCommand` returns something.
 */
import type { World } from '@weekend/protocol';
import {
  type AppendEntries,
  type AppendEntriesReply,
  entriesAfter,
  type Index,
  type Leader,
  type Log,
  lastIndex,
  type Raft,
  type Replication,
  replaceAfter,
  type State,
  type Term,
  termAt,
} from '@weekend/raft';

/**
 * The maximum number of entries in one message, so that messages to a follower that is far behind do not become too
 * large.
 */
const batchLimit = 1_000;

type Conflict = NonNullable<AppendEntriesReply['conflict']>;

export const logReplication: Replication = {
  /** Step 1. Figure 2 "Volatile state on leaders". This node won an election. `nextIndex` and `matchIndex` in `state.role` are empty. */
  onElected(state, _world) {
    // stub: set `nextIndex` and `matchIndex` for each follower of a new leader
    if (state.role.kind !== 'leader') return;
    for (const peer of state.peers) {
      state.role.nextIndex[peer] = lastIndex(state.log) + 1;
      state.role.matchIndex[peer] = 0;
    }
  },

  /** Step 1. §5.3, Figure 2 "Leaders". A client sent a command. Return its index in the log, or null if this node is not the leader. */
  onCommand(state, command, world) {
    // stub: append the command of a client to the log of the leader
    if (state.role.kind !== 'leader') return null;
    const end = lastIndex(state.log);
    world.save({ log: replaceAfter(state.log, end, [{ term: state.currentTerm, command }]) });
    advanceCommitIndex(state, state.role);
    return end + 1;
  },

  /** Steps 2 and 3. Figure 2 "AppendEntries RPC", receiver. The sender may be an outdated leader. */
  onAppendEntries(state, from, message, world) {
    // stub: check the entries of a leader, store them, and reply
    const { currentTerm: term } = state;
    if (message.term < term) {
      world.send(from, { kind: 'AppendEntriesReply', term, success: false, matchIndex: 0 });
      return;
    }
    if (termAt(state.log, message.prevLogIndex) !== message.prevLogTerm) {
      const conflict = conflictAt(state.log, message.prevLogIndex);
      world.send(from, { kind: 'AppendEntriesReply', term, success: false, matchIndex: 0, conflict });
      return;
    }
    appendNew(state, message, world);
    const lastNew = message.prevLogIndex + message.entries.length;
    state.commitIndex = Math.max(state.commitIndex, Math.min(message.leaderCommit, lastNew));
    world.send(from, { kind: 'AppendEntriesReply', term, success: true, matchIndex: lastNew });
  },

  /** Step 4. Figure 2 "AppendEntries RPC", arguments. Send `peer` the entries that it needs, or a heartbeat without entries. */
  sendEntries(state, peer, world) {
    // stub: send a follower the entries that it needs
    if (state.role.kind !== 'leader') return;
    const prevLogIndex = (state.role.nextIndex[peer] as Index) - 1;
    const entries = entriesAfter(state.log, prevLogIndex, batchLimit);
    world.send(peer, {
      kind: 'AppendEntries',
      term: state.currentTerm,
      leaderId: state.me,
      prevLogIndex,
      prevLogTerm: termAt(state.log, prevLogIndex) as Term,
      entries,
      leaderCommit: state.commitIndex,
    });
    // Once the follower has accepted a message, raises `nextIndex` without waiting for the reply, so that the next
    // message continues after this one. A refusal lowers it again. Before the first success, each refusal must lower
    // `nextIndex` further, so it is not raised here.
    const trusted = (state.role.matchIndex[peer] as Index) > 0;
    if (trusted) state.role.nextIndex[peer] = prevLogIndex + entries.length + 1;
  },

  /** Steps 5 and 6. Figure 2 "Leaders"; §5.3, §5.4.2. A reply to an AppendEntries arrived. It can be late, or a repetition. */
  onAppendEntriesReply(state, from, message, world) {
    // stub: update the follower’s indexes, and commit entries
    // §5.1: a reply to an older request says nothing about this term.
    if (state.role.kind !== 'leader' || message.term !== state.currentTerm) return;
    const { nextIndex, matchIndex } = state.role;
    const [before, matched] = [nextIndex[from] as Index, matchIndex[from] as Index];
    if (message.success) {
      matchIndex[from] = Math.max(matched, message.matchIndex);
      nextIndex[from] = Math.max(before, message.matchIndex + 1);
      advanceCommitIndex(state, state.role);
    } else {
      // Without a hint, continues after the last matching entry, or goes back by one if no matching entry is known.
      const oneStep = matched > 0 ? matched + 1 : before - 1;
      const wanted = message.conflict ? nextAfter(state.log, message.conflict) : oneStep;
      // A late refusal must neither undo a success nor move `nextIndex` forward.
      nextIndex[from] = Math.max(matched + 1, Math.min(wanted, before));
    }
    const goneBack = nextIndex[from] < before;
    const farBehind = nextIndex[from] + batchLimit <= lastIndex(state.log);
    // The heartbeat timer sends the next entries as soon as this node is idle. So replies that arrive together do not
    // each cause a message.
    if (goneBack || farBehind) world.setTimer('heartbeat', 0);
  },
};

/** Figure 2, AppendEntries receiver 3 and 4: deletes entries only after a conflict. Existing equal entries stay. */
function appendNew(state: State, { prevLogIndex, entries }: AppendEntries, world: World<Raft>): void {
  const known = entries.findIndex((entry, i) => termAt(state.log, prevLogIndex + 1 + i) !== entry.term);
  if (known < 0) return;
  world.save({ log: replaceAfter(state.log, prevLogIndex + known, entries.slice(known)) });
}

/**
 * §5.3: returns the reason for a refusal: the term at `index` and its first index, or the end of a log that is too
 * short.
 */
function conflictAt(log: Log, index: Index): Conflict {
  const term = termAt(log, index);
  if (term === undefined) return { term: null, index: lastIndex(log) + 1 };
  let first = index;
  while (termAt(log, first - 1) === term) first -= 1;
  return { term, index: first };
}

/** §5.3: skips the whole conflicting term, or continues at its end if this leader has entries of that term too. */
function nextAfter(log: Log, { term, index }: Conflict): Index {
  let next = index;
  while (term !== null && termAt(log, next) === term) next += 1;
  return next;
}

/**
 * §5.4.2: commits an entry if a majority stores it and it is of this leader's own term. All earlier entries are then
 * committed too.
 */
function advanceCommitIndex(state: State, { matchIndex }: Leader): void {
  const held = [lastIndex(state.log), ...Object.values(matchIndex)].sort((a, b) => b - a);
  const byMajority = held[Math.floor(held.length / 2)] as Index;
  const ofOwnTerm = termAt(state.log, byMajority) === state.currentTerm;
  if (byMajority > state.commitIndex && ofOwnTerm) state.commitIndex = byMajority;
}
