/**
 * §7: tests that the entries up to the snapshot are removed, and that all later ones stay, including those that arrived
 * in the meantime.
 */
import { findDifference } from '@weekend/protocol';
import { heartbeat } from '../../raft/messages.ts';
import { check } from '../check.ts';
import type { Node } from '../check-node.ts';
import { history, termOf } from '../history.ts';
import {
  acknowledge,
  append,
  commit,
  commitUntilSnapshot,
  finishSnapshot,
  makeBusyLeader,
  makeLeader,
  type TestCase,
  testOf,
} from '../test-nodes.ts';

export const compaction = testOf(['take', 'onWritten'], () => [
  nothingFollows,
  entriesArrive,
  whileClientsWait,
  ...[0, 1].flatMap((earlier) => roleChanges.map((changes) => roleChangesWhileWriting(changes, earlier))),
  entriesAreReplaced,
]);

type RoleChange = (node: Node) => void;

const makeCandidate: RoleChange = (node) => node.fires('election');
const makeFollower: RoleChange = (node) => node.hears('n3', heartbeat(node.state.currentTerm + 1, 'n3'));

const roleChanges = [[makeCandidate], [makeLeader], [makeLeader, makeFollower]];

/** `earlier`: the number of snapshots that the node has already written. */
const roleChangesWhileWriting =
  (changes: readonly RoleChange[], earlier: number): TestCase =>
  (start) => {
    const node = start(history);
    for (let snapshots = 0; snapshots <= earlier; snapshots++) {
      commitUntilSnapshot(node);
      if (snapshots === earlier) for (const change of changes) change(node);
      finishSnapshot(node, { mayDiscard: snapshots === earlier });
      checkLog(node);
    }
  };

const whileClientsWait: TestCase = (start) => {
  const node = start(history);
  acknowledge(node, makeBusyLeader(node));
  // The milestone `content` reports a leader that takes no snapshot.
  if (node.state.writing) finishSnapshot(node);
};

const nothingFollows: TestCase = (start) => {
  const node = start();
  while (!node.state.writing && node.state.log.length < 10) {
    const end = node.state.log.length;
    append(node, end, end + 1, end + 1);
  }
  commitUntilSnapshot(node);
  finishSnapshot(node);
  checkLog(node);
};

/** Some entries are committed while the snapshot is written, and others are not. */
const entriesArrive: TestCase = (start) => {
  const node = start(history.slice(0, 7));
  for (let snapshots = 0; snapshots < 2; snapshots++) {
    const { lastIndex } = commitUntilSnapshot(node);
    const end = Math.max(node.state.log.length, lastIndex + 2);
    append(node, lastIndex, end, lastIndex);
    commit(node, lastIndex + 1);
    append(node, end, end + 2, lastIndex);
    finishSnapshot(node);
    checkLog(node);
    append(node, lastIndex, end + 3, lastIndex);
    checkLog(node);
  }
};

/** The leader replaces uncommitted entries while the snapshot is written. */
const entriesAreReplaced: TestCase = (start) => {
  const node = start([...history.slice(0, 12), { term: termOf(12), command: { kind: 'no-op' } }]);
  const { lastIndex } = commitUntilSnapshot(node);
  append(node, lastIndex, 14, lastIndex);
  finishSnapshot(node);
  checkLog(node);
};

/** Checks that only the entries after the snapshot still have their commands. */
function checkLog({ me: node, state }: Node): void {
  const lastIndex = state.snapshot?.lastIndex ?? 0;
  for (const [i, entry] of state.log.slice(0, history.length).entries()) {
    const index = i + 1;
    if (index > lastIndex)
      check(!findDifference(entry, history[i], 'entry'), 'later-entry-changed', { node, index, lastIndex });
    else check(entry.command.kind === 'no-op', 'not-compacted', { node, index, lastIndex });
  }
}
