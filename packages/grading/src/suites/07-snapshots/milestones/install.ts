/** §7, Figure 13: tests that a leader sends its snapshot to a follower that needs compacted entries. */
import type { Address } from '@weekend/protocol';
import type { Entry, Index } from '@weekend/raft';
import { withOddInput } from '../../../scenario.ts';
import { createRequest } from '../../04-log-replication/recording-client.ts';
import { setPeers } from '../../raft/test-nodes.ts';
import { check } from '../check.ts';
import { checkRestored, checkState, type Node } from '../check-node.ts';
import { history, onePart, partsOfSnapshot, term } from '../history.ts';
import { catchesUp, sendsSnapshotTo } from '../snapshot-receiver.ts';
import {
  append,
  commit,
  commitAsLeader,
  commitUntilSnapshot,
  finishSnapshot,
  installs,
  makeLeader,
  receive,
  type TestCase,
  testOf,
} from '../test-nodes.ts';

const lastIndex = 8;

const otherMembers = { version: 1, voters: ['n1', 'n2', 'n3'], learners: ['n6'] };

/** Each snapshot has one part here. The milestone `chunks` repeats these cases with several parts. */
export const install = testOf(['onRestored', 'sendSnapshot', 'onInstallSnapshot'], () => installCases(onePart));

/** `size`: the size of a part in characters. */
export const installCases = (size: number): TestCase[] => [
  replaces(size, []),
  replaces(size, history.slice(0, 5), 4),
  replaces(size, [...history.slice(0, 3), ...uncommitted(6)]),
  // The follower's log conflicts with the snapshot from index 8 on, so its entries after the snapshot must be
  // deleted too.
  replaces(size, [...history.slice(0, 7), ...uncommitted(4)], 7),
  // The deleted entries are of a later term than the last entry of the snapshot.
  replaces(size, [...history.slice(0, 4), ...uncommitted(6)], 3, 7),
  replaces(size, history.slice(0, 5), 5),
  // The deleted entry is a configuration with the same version as the one in the snapshot.
  replaces(size, [...history.slice(0, 2), { term: 3, command: { kind: 'no-op', members: otherMembers } }], 2),
  // More than ten parts, unless the snapshots have one part.
  replaces(size === onePart ? size : 1, [], 0, 15),
  keepsAcknowledged(size, 0),
  keepsAcknowledged(size, 3),
  keepsAcknowledged(size, 3, 14),
  keepsAcknowledged(size, 10, 14),
  severalSnapshots(size, 0),
  ...(size === onePart ? [] : [severalSnapshots(size, 2)]),
  acknowledgesTheSnapshotOnly(size),
  (start) => catchesUp(start(history.slice(0, 14), size)),
  (start) => catchesUp(start(history.slice(0, 18), size), [], 2),
  severalFollowers(size),
  sendsWhatItInstalled(size, 'n2'),
  compactsWhileLeading(size),
  // In the snapshot, n4 is a learner, and n5 is not a member yet.
  ...['n4', 'n5'].map((name) => sendsWhatItInstalled(size, name)),
  withOddInput('sender', (start) =>
    installs(
      start([], size),
      partsOfSnapshot(lastIndex, term, size).map((part) => ({ ...part, leaderId: 'n9' })),
    ),
  ),
  overtakesItsOwn(size),
  // The deleted entry is a configuration with a higher version than the one in the snapshot.
  replaces(
    size,
    [...history.slice(0, 4), { term: 3, command: { kind: 'no-op', members: { ...otherMembers, version: 2 } } }],
    4,
  ),
  dataDoesNotGrow(size),
];

/** Figure 13, rules 7 and 8: the follower's log ends before the snapshot, or conflicts with it. */
const replaces =
  (size: number, log: readonly Entry[], committed: Index = 0, last: Index = lastIndex): TestCase =>
  (start) => {
    const node = start(log, size);
    commit(node, committed);
    installs(node, partsOfSnapshot(last, term, size));
    const { me, state } = node;
    check(state.log.length === last, 'conflict-kept', { node: me, lastIndex: last, found: state.log.length });
    node.crashes();
    checkRestored(node, last);
    append(node, last, last + 3, last + 2);
    commit(node, last + 3);
  };

/** Figure 13, rule 6: the follower has already acknowledged later entries, and the leader may have committed them. */
const keepsAcknowledged =
  (size: number, committed: Index, stored: Index = 12): TestCase =>
  (start) => {
    const node = start(history.slice(0, stored), size);
    commit(node, committed);
    keepsLaterEntries(node, stored, size);
  };

function keepsLaterEntries(node: Node, stored: Index, size: number, first = 0): void {
  installs(node, partsOfSnapshot(lastIndex, term, size), first, new Set(Array(first).keys()));
  const { me, state } = node;
  const found = state.log.length;
  check(found === stored, 'acknowledged-lost', { node: me, lastIndex, found, expected: stored });
  checkState(node, stored);
  commit(node, stored);
}

/** The follower is too far behind twice. After `early` parts of a third snapshot, it receives the entries too. */
const severalSnapshots =
  (size: number, early: number): TestCase =>
  (start) => {
    const node = start([], size);
    for (const lastIndex of [5, 7]) installs(node, partsOfSnapshot(lastIndex, term, size));
    for (const part of partsOfSnapshot(lastIndex, term, size).slice(0, early)) receive(node, part);
    append(node, 7, 14, 7);
    keepsLaterEntries(node, 14, size, early);
  };

/** Entry 16 deletes all keys, and entry 17 changes no data. */
const dataDoesNotGrow =
  (size: number): TestCase =>
  (start) => {
    const node = start([], size);
    for (const lastIndex of [15, 16, 17]) installs(node, partsOfSnapshot(lastIndex, term, size));
  };

/** The follower's log agrees with the snapshot, and its later entries conflict with the leader's log. */
const acknowledgesTheSnapshotOnly =
  (size: number): TestCase =>
  (start) => {
    const node = start([...history.slice(0, 6), ...uncommitted(4)], size);
    installs(node, partsOfSnapshot(5, term, size));
    append(node, 5, 12, 12);
  };

/**
 * The second follower needs the snapshot after the first one has received it.
 * Then the leader compacts its log again, and the first follower needs the second snapshot.
 */
const severalFollowers =
  (size: number): TestCase =>
  (start) => {
    const node = start(history, size);
    catchesUp(node);
    sendsSnapshotTo('n3', node);
    sendsNextSnapshot(node);
  };

/** A follower installs a snapshot, and becomes the leader before it has taken one of its own. */
const sendsWhatItInstalled =
  (size: number, peer: Address): TestCase =>
  (start) => {
    const node = start([], size);
    installs(node, partsOfSnapshot(lastIndex, term, size));
    append(node, lastIndex, 12, lastIndex);
    setPeers(node, [peer, 'n3']);
    makeLeader(node);
    sendsSnapshotTo(peer, node);
  };

/** The leader's snapshot arrives while the node writes an older one, so `onWritten` does not run. The node must take the next one. */
const overtakesItsOwn =
  (size: number): TestCase =>
  (start) => {
    const node = start([], size);
    commitUntilSnapshot(node);
    installs(node, partsOfSnapshot(12, term, size));
    for (let part = 0; part < 20 && node.fires('snapshot'); part++) checkState(node);
    commitUntilSnapshot(node);
  };

/** n3 stores the leader's whole log. n2 stores nothing, which must not delay the leader's second snapshot. */
const compactsWhileLeading =
  (size: number): TestCase =>
  (start) => {
    const node = start([], size);
    installs(node, partsOfSnapshot(5, term, size));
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
