/**
 * Figure 13, receiver 1 and 6: tests that a snapshot that is older than the log, or from an outdated leader, changes
 * nothing.
 */
import { copyPlainData } from '@weekend/protocol';
import type { Entry, Index, Role, State, Term } from '@weekend/raft';
import { check, failure } from '../check.ts';
import { appendEntries, history, onePart, partsOfSnapshot, term } from '../history.ts';
import { append, commit, install, makeLeader, receive, type TestCase, testOf } from '../test-nodes.ts';
import { findWrongField, type WrongField } from '../wrong-field.ts';

/** Each snapshot has one part here. The milestone `chunks` repeats these cases with several parts. */
export const outdatedSnapshot = testOf(['onRestored', 'onInstallSnapshot'], () => outdatedCases(onePart));

/** `size`: the size of a part in characters. */
export const outdatedCases = (size: number): TestCase[] => [
  olderThanLog(size, 9),
  olderThanLog(size, 12),
  olderThanSnapshot(size),
  fromOutdatedLeader(size, 2, 4),
  fromOutdatedLeader(size, term - 1, 9),
  ...(['follower', 'candidate', 'leader'] as const).map((role) => fromOutdatedLeader(size, term - 1, 4, role)),
  olderThanLog(size, 9, term + 1),
];

/** The message was delayed, and the node has applied more entries since. A leader of the next term has also sent an entry of its own. */
const olderThanLog =
  (size: number, applied: Index, leaderTerm: Term = term): TestCase =>
  (start) => {
    const node = start();
    append(node, 0, 12, 0);
    commit(node, applied);
    if (leaderTerm > term) {
      const entries: Entry[] = [...history.slice(12), { term: leaderTerm, command: { kind: 'no-op' } }];
      node.hears('n3', { ...appendEntries(12, 12, applied), term: leaderTerm, leaderId: 'n3', entries });
    }
    const before = copyPlainData(node.state);
    const matched = install(node, partsOfSnapshot(8, leaderTerm, size));
    const isRight = matched !== null && matched >= 8 && matched <= before.log.length;
    check(isRight, 'outdated-not-acknowledged', { node: node.me, lastIndex: 8, applied, matched });
    checkUnchanged(before, withSameLog(node.state, before), 8);
  };

/**
 * Returns the state with the old log if both logs agree. Figure 13 allows a follower to keep the leader's snapshot and to
 * remove only the entries that the snapshot contains. `install` has checked the snapshot.
 */
function withSameLog(state: State, { log, snapshot }: State): object {
  const isSame = state.log.length === log.length && log.every(({ term }, i) => state.log[i]?.term === term);
  return isSame ? { ...state, log, snapshot } : state;
}

const olderThanSnapshot =
  (size: number): TestCase =>
  (start) => {
    const node = start(history.slice(0, 2));
    install(node, partsOfSnapshot(12, term, size));
    const before = copyPlainData(node.state);
    const older = partsOfSnapshot(5, term, size);
    for (const part of [...older, ...older, ...partsOfSnapshot(7, term, onePart)]) {
      receive(node, part);
      checkUnchanged(before, node.state, part.snapshot.lastIndex);
    }
  };

/** The node stores `stored` entries, and the first of several parts from n2. The outdated leader is n3. */
const fromOutdatedLeader =
  (size: number, oldTerm: Term, stored: Index, role: Role['kind'] = 'follower'): TestCase =>
  (start) => {
    const node = start(history.slice(0, stored));
    commit(node, 3);
    const [first, second] = partsOfSnapshot(12, node.state.currentTerm, size);
    if (first && second) receive(node, first);
    if (role === 'candidate') node.fires('election');
    if (role === 'leader') makeLeader(node);
    const observe = () => ({ ...node.state, timer: node.timers.get('election') ?? null });
    const before = copyPlainData(observe());
    const { currentTerm: term } = before;
    // A candidate or a leader may drop its stored parts, because they belong to an older term.
    const fields = [...dataFields, 'lastContact', 'timer', ...(role === 'follower' ? ['receiving'] : [])];
    for (const part of partsOfSnapshot(8, oldTerm, size)) {
      receive(node, part);
      const change = findChange(before, observe(), fields);
      if (change) throw failure('outdated-leader-obeyed', { node: node.me, oldTerm, term, ...change });
      const isRefused = node.sent.some(
        ({ to, message }) =>
          to === 'n3' && 'term' in message && message.term === term && !('success' in message && message.success),
      );
      check(isRefused, 'outdated-leader-unaware', { node: node.me, oldTerm, term });
    }
  };

const dataFields = ['log', 'commitIndex', 'lastApplied', 'kv', 'snapshot', 'currentTerm', 'role'];

function checkUnchanged(before: State, after: object, lastIndex: Index): void {
  const change = findChange(before, after, dataFields);
  if (change)
    throw failure('older-snapshot-used', { node: before.me, applied: before.lastApplied, lastIndex, ...change });
}

function findChange(before: object, after: object, fields: readonly string[]): WrongField | undefined {
  const pick = (state: object) => Object.fromEntries(fields.map((field) => [field, Reflect.get(state, field)]));
  return findWrongField(pick(after), pick(before));
}
