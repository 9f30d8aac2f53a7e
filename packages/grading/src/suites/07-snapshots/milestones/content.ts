/**
 * §7: tests that a snapshot contains all key-value data, including the client sessions, and the members of the cluster.
 */

import type { SnapshotRequest, Snapshots } from '@weekend/raft';
import { unlessUnwritten } from '../../../ignore-unwritten.ts';
import type { MilestoneTest } from '../../../suite.ts';
import { plainSnapshots } from '../../raft/plain-snapshots.ts';
import { check, failure } from '../check.ts';
import { findWrongContent, type Node } from '../check-node.ts';
import { history, onePart, termOf } from '../history.ts';
import {
  append,
  commit,
  commitAsLeader,
  commitUntilSnapshot,
  makeBusyLeader,
  makeLeader,
  type TestCase,
  testOf,
} from '../test-nodes.ts';

export const content: MilestoneTest<Snapshots> = (stage, ...options) => scenarios(withCompaction(stage), ...options);

/** Compacts the log until the student has written `onWritten`, so that `take` also runs on a node with a snapshot. */
const withCompaction = (stage: Snapshots): Snapshots => ({
  ...stage,
  onWritten: (...args) =>
    unlessUnwritten(
      () => stage.onWritten(...args),
      () => plainSnapshots.onWritten(...args),
    ),
});

const scenarios = testOf(['take'], () => [
  ...[0, 1, 4, 8, 13, 15, 16, 17].map(afterEntries),
  whileLeading,
  whileClientsWait,
  ...[5, 8, 12].map(afterSnapshot),
]);

/**
 * `applied`: the number of entries that are applied in one step, before the others follow one by one. Entry 17 changes
 * the members, and is not always committed.
 */
const afterEntries =
  (applied: number): TestCase =>
  (start) => {
    const node = start(history.slice(0, 18));
    if (applied > 0) append(node, applied, applied, applied);
    const request = commitUntilSnapshot(node);
    checkRequest(node, request);
  };

/**
 * The time of a later snapshot may depend on a field that `onWritten` sets. So a variation of this case requires a second
 * snapshot only if the usual node has taken one.
 */
function afterSnapshot(applied: number): TestCase {
  let takesSecond = false;
  return (start) => {
    let taken = 0;
    const node = start(history, onePart);
    append(node, applied, applied, applied);
    for (let index = applied; index <= history.length; index++) {
      commit(node, index);
      const request = node.state.writing?.request;
      if (!request) continue;
      checkRequest(node, request);
      // The milestone `last-included` reports a wrong index or term.
      if (request.lastIndex !== index || request.lastTerm !== termOf(index)) return;
      node.fires('snapshot');
      taken += 1;
    }
    if (takesSecond && taken < 2) commitUntilSnapshot(node);
    takesSecond = taken >= 2;
  };
}

/** Every node takes its own snapshots, so the leader takes them too. */
const whileLeading: TestCase = (start) => {
  const node = start(history);
  makeLeader(node);
  const request = commitAsLeader(node);
  checkRequest(node, request);
};

const whileClientsWait: TestCase = (start) => {
  const node = start(history);
  checkRequest(node, commitAsLeader(node, makeBusyLeader(node)));
};

/** Wrong content can follow from a wrong `lastIndex`, so the report then names that field. */
function checkRequest({ me: node, state }: Node, request: SnapshotRequest): void {
  const [found = null, expected] = [request.lastIndex, state.lastApplied];
  const wrong = findWrongContent(request, expected);
  if (!wrong) return;
  check(found === expected, 'wrong-last-index', { node, found, expected });
  throw failure('wrong-snapshot-field', { node, index: expected, ...wrong });
}
