/** Dissertation §4.1: tests that a node uses the latest configuration in its log, whether it is committed or not. */
import { membersAt } from '@weekend/raft';
import { anyConfigurations } from '../any-configurations.ts';
import { check } from '../check.ts';
import { append, logOf, members, type Node, type TestCase, testOf } from '../test-nodes.ts';

export const currentMembers = testOf(['members'], (options) => [
  followsTheLog,
  restarts,
  hasLongLog,
  ...[1, 2, 3].map(hasSnapshot),
  sameIndexAndVersion,
  ...anyConfigurations(options, usesLatest),
]);

const four = members(1, ['n1', 'n2', 'n3', 'n4']);
const two = members(2, ['n1', 'n2'], ['n5']);

const followsTheLog: TestCase = (start) => {
  const node = start(logOf([1, 1]));
  checkPeers(node, ['n2', 'n3'], 0);
  append(node, 'n3', 4, 2, logOf([4], { 1: four }));
  // The only configuration entry is overwritten.
  append(node, 'n2', 5, 2, logOf([5]));
  checkPeers(node, ['n2', 'n3'], 0);
  append(node, 'n2', 5, 3, logOf([5, 5], { 1: four }));
  checkPeers(node, ['n2', 'n3', 'n4'], 4);
  append(node, 'n2', 5, 5, logOf([5], { 1: two }), 4);
  checkPeers(node, ['n2'], 6);
  // Entries 5 and 6 are not committed, and the leader of the next term does not have them.
  append(node, 'n3', 6, 4, logOf([6, 6]), 4);
  checkPeers(node, ['n2', 'n3', 'n4'], 4);
};

const restarts: TestCase = (start) => {
  const node = start(logOf([1, 1, 1], { 2: four }));
  checkPeers(node, ['n2', 'n3', 'n4'], 2);
  append(node, 'n2', 5, 3, logOf([5], { 1: two }));
  node.crashes();
  checkPeers(node, ['n2'], 4);
};

/** The latest change of the members was long ago. */
const hasLongLog: TestCase = (start) => {
  const node = start(logOf(Array(1_500).fill(1), { 2: four }));
  checkPeers(node, ['n2', 'n3', 'n4'], 2);
};

/** The snapshot ends before, at or after a configuration. The next one is appended, overwritten, and then committed. */
const hasSnapshot =
  (compacted: number): TestCase =>
  (start) => {
    const node = start(logOf([1, 1, 1], { 2: four }), 'n1', compacted);
    checkPeers(node, ['n2', 'n3', 'n4'], 2);
    const removal = { 1: members(2, ['n1', 'n2', 'n4']) };
    append(node, 'n2', 5, 3, logOf([5], removal), 3);
    checkPeers(node, ['n2', 'n4'], 4);
    append(node, 'n3', 6, 3, logOf([6]), 3);
    checkPeers(node, ['n2', 'n3', 'n4'], 2);
    append(node, 'n2', 7, 3, logOf([7], removal), 4);
    checkPeers(node, ['n2', 'n4'], 4);
  };

const sameIndexAndVersion: TestCase = (start) => {
  const node = start(logOf([1, 1], { 2: four }));
  append(node, 'n2', 5, 1, logOf([5], { 1: members(1, ['n1', 'n2']) }));
  checkPeers(node, ['n2'], 2);
};

function usesLatest(node: Node): void {
  const { members: latest, index } = membersAt(node.state);
  checkPeers(node, latest.voters.filter((name) => name !== node.me).sort(), index);
}

/** `index`: the position of the log entry that contains the members. */
function checkPeers({ me: node, state }: Node, expected: readonly string[], index: number): void {
  const found = state.peers.toSorted();
  check(found.join() === expected.join(), 'wrong-voters', {
    node,
    length: state.log.length,
    index,
    found,
    expected,
  });
}
