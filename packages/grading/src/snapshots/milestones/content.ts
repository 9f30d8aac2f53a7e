/**
 * §7: tests that a snapshot contains all key-value data, including the client sessions, and the members of the cluster.
 */
import type { SnapshotRequest } from '@weekend/raft';
import { check, failure } from '../check.ts';
import { findWrongContent, type Node } from '../check-node.ts';
import { history } from '../history.ts';
import {
  append,
  commitAsLeader,
  commitUntilSnapshot,
  makeBusyLeader,
  makeLeader,
  type TestCase,
  testOf,
} from '../test-nodes.ts';

export const content = testOf(['take'], () => [
  ...[0, 1, 4, 8, 13, 15, 16, 17].map(afterEntries),
  whileLeading,
  whileClientsWait,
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
