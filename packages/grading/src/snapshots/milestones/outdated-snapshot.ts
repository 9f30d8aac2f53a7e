/**
 * Figure 13, receiver 1 and 6: tests that a snapshot that is older than the log, or from an outdated leader, changes
 * nothing.
 */
import { copyPlainData } from '@weekend/protocol';
import type { Index, Role, State, Term } from '@weekend/raft';
import { check, failure } from '../check.ts';
import { history, onePart, partsOfSnapshot, term } from '../history.ts';
import { append, commit, install, makeLeader, receive, type TestCase, testOf } from '../test-nodes.ts';
import { findWrongField, type WrongField } from '../wrong-field.ts';

export const outdatedSnapshot = testOf(['onRestored', 'onInstallSnapshot'], () => [
  olderThanLog(9),
  olderThanLog(12),
  olderThanSnapshot,
  fromOutdatedLeader(2, 4),
  fromOutdatedLeader(term - 1, 9),
  ...(['follower', 'candidate', 'leader'] as const).map((role) => fromOutdatedLeader(term - 1, 4, role)),
]);

/** The message was delayed, and the node has applied more entries since. */
const olderThanLog =
  (applied: Index): TestCase =>
  (start) => {
    const node = start();
    append(node, 0, 12, 0);
    commit(node, applied);
    const before = copyPlainData(node.state);
    const matched = install(node, partsOfSnapshot(8));
    const isRight = matched !== null && matched >= 8 && matched <= 12;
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

const olderThanSnapshot: TestCase = (start) => {
  const node = start(history.slice(0, 2));
  install(node, partsOfSnapshot(12));
  const before = copyPlainData(node.state);
  for (const part of [...partsOfSnapshot(5), ...partsOfSnapshot(5), ...partsOfSnapshot(7, term, onePart)]) {
    receive(node, part);
    checkUnchanged(before, node.state, part.snapshot.lastIndex);
  }
};

/** The node stores `stored` entries, and a part of a snapshot from n2. The outdated leader is n3. */
const fromOutdatedLeader =
  (oldTerm: Term, stored: Index, role: Role['kind'] = 'follower'): TestCase =>
  (start) => {
    const node = start(history.slice(0, stored));
    commit(node, 3);
    for (const part of partsOfSnapshot(12).slice(0, 1)) receive(node, part);
    if (role === 'candidate') node.fires('election');
    if (role === 'leader') makeLeader(node);
    const observe = () => ({ ...node.state, timer: node.timers.get('election') ?? null });
    const before = copyPlainData(observe());
    const { currentTerm: term } = before;
    // A candidate or a leader may drop its stored parts, because they belong to an older term.
    const fields = [...dataFields, 'lastContact', 'timer', ...(role === 'follower' ? ['receiving'] : [])];
    for (const part of partsOfSnapshot(8, oldTerm)) {
      receive(node, part);
      const isRefused = node.sent.some(
        ({ to, message }) =>
          to === 'n3' && 'term' in message && message.term === term && !('success' in message && message.success),
      );
      check(isRefused, 'outdated-leader-unaware', { node: node.me, oldTerm, term });
      const change = findChange(before, observe(), fields);
      if (change) throw failure('outdated-leader-obeyed', { node: node.me, oldTerm, term, ...change });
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
