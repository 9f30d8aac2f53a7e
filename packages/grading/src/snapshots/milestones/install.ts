/** §7, Figure 13: tests that a leader sends its snapshot to a follower that needs compacted entries. */
import type { Entry, Index, InstallSnapshot } from '@weekend/raft';
import { createRequest } from '../../log-replication/recording-client.ts';
import { check } from '../check.ts';
import { checkRestored, checkState, type Node } from '../check-node.ts';
import { chunkSize, history, onePart, partsOfSnapshot, term } from '../history.ts';
import { catchesUp, sendsSnapshotTo } from '../snapshot-receiver.ts';
import {
  append,
  commit,
  commitAsLeader,
  finishSnapshot,
  installs,
  makeLeader,
  receive,
  type StartNode,
  type TestCase,
  testOf,
} from '../test-nodes.ts';

const lastIndex = 8;

export const install = testOf(['onRestored', 'sendSnapshot', 'onInstallSnapshot', 'onInstallSnapshotReply'], () => [
  replaces([]),
  replaces(history.slice(0, 5), 4),
  replaces([...history.slice(0, 3), ...uncommitted(6)]),
  // The follower's log conflicts with the snapshot from index 8 on, so its entries after the snapshot must be
  // deleted too.
  replaces([...history.slice(0, 7), ...uncommitted(4)], 7),
  // The deleted entries are of a later term than the last entry of the snapshot.
  replaces([...history.slice(0, 4), ...uncommitted(6)], 3, partsOfSnapshot(7)),
  replaces(history.slice(0, 5), 5, partsOfSnapshot(lastIndex, term, onePart)),
  // More than ten parts.
  replaces([], 0, partsOfSnapshot(15, term, 1)),
  keepsAcknowledged(0),
  keepsAcknowledged(3),
  keepsAcknowledged(3, 14),
  keepsAcknowledged(10, 14, onePart),
  ...[0, 2].map(severalSnapshots),
  acknowledgesTheSnapshotOnly,
  (start) => catchesUp(start(history.slice(0, 14))),
  (start) => catchesUp(start(history.slice(0, 18), onePart), [], 2),
  severalFollowers,
  sendsWhatItInstalled,
  compactsWhileLeading,
]);

/** Figure 13, rules 7 and 8: the follower's log ends before the snapshot, or conflicts with it. */
const replaces =
  (
    log: readonly Entry[],
    committed: Index = 0,
    parts: readonly InstallSnapshot[] = partsOfSnapshot(lastIndex),
  ): TestCase =>
  (start) => {
    const lastIndex = parts[0]?.snapshot.lastIndex ?? 0;
    const node = start(log);
    commit(node, committed);
    installs(node, parts);
    const { me, state } = node;
    check(state.log.length === lastIndex, 'conflict-kept', { node: me, lastIndex, found: state.log.length });
    node.crashes();
    checkRestored(node, lastIndex);
    append(node, lastIndex, lastIndex + 3, lastIndex + 2);
    commit(node, lastIndex + 3);
  };

/** Figure 13, rule 6: the follower has already acknowledged later entries, and the leader may have committed them. */
const keepsAcknowledged =
  (committed: Index, stored: Index = 12, partSize = chunkSize): TestCase =>
  (start) => {
    const node = start(history.slice(0, stored));
    commit(node, committed);
    keepsLaterEntries(node, stored, partSize);
  };

function keepsLaterEntries(node: Node, stored: Index, partSize = chunkSize, first = 0): void {
  installs(node, partsOfSnapshot(lastIndex, term, partSize), first, new Set(Array(first).keys()));
  const { me, state } = node;
  const found = state.log.length;
  check(found === stored, 'acknowledged-lost', { node: me, lastIndex, found, expected: stored });
  checkState(node, stored);
  commit(node, stored);
}

/** The follower is too far behind twice. After `early` parts of a third snapshot, it receives the entries too. */
const severalSnapshots = (early: number) => (start: StartNode) => {
  const node = start();
  for (const lastIndex of [5, 7]) installs(node, partsOfSnapshot(lastIndex));
  for (const part of partsOfSnapshot(lastIndex).slice(0, early)) receive(node, part);
  append(node, 7, 14, 7);
  keepsLaterEntries(node, 14, chunkSize, early);
};

/** The follower's log agrees with the snapshot, and its later entries conflict with the leader's log. */
const acknowledgesTheSnapshotOnly: TestCase = (start) => {
  const node = start([...history.slice(0, 6), ...uncommitted(4)]);
  installs(node, partsOfSnapshot(5));
  append(node, 5, 12, 12);
};

/**
 * The second follower needs the snapshot after the first one has received it.
 * Then the leader compacts its log again, and the first follower needs the second snapshot.
 */
const severalFollowers: TestCase = (start) => {
  const node = start(history);
  catchesUp(node);
  sendsSnapshotTo('n3', node);
  sendsNextSnapshot(node);
};

/** A follower installs a snapshot, and becomes the leader before it has taken one of its own. */
const sendsWhatItInstalled: TestCase = (start) => {
  const node = start();
  installs(node, partsOfSnapshot(lastIndex));
  append(node, lastIndex, 12, lastIndex);
  makeLeader(node);
  sendsSnapshotTo('n2', node);
};

/** n3 stores the leader's whole log. n2 stores nothing, which must not delay the leader's second snapshot. */
const compactsWhileLeading: TestCase = (start) => {
  const node = start();
  installs(node, partsOfSnapshot(5));
  append(node, 5, history.length, 5);
  makeLeader(node);
  sendsNextSnapshot(node);
};

/** Lets the leader commit and compact its whole log, append one more entry, and send the new snapshot to n2. */
function sendsNextSnapshot(node: Node): void {
  commitAsLeader(node);
  finishSnapshot(node);
  node.hears('client', createRequest('v'));
  sendsSnapshotTo('n2', node);
}

/** Returns entries of a leader of term 3 that were never committed. */
function uncommitted(count: number): Entry[] {
  return Array.from({ length: count }, () => ({ term: 3, command: { kind: 'no-op' } }));
}
