/** Dissertation §4.2.1: tests that a new node receives the log first, and votes only when it has caught up. */
import { check } from '../check.ts';
import { catchUp, randomChanges } from '../random-changes.ts';
import {
  acknowledge,
  append,
  change,
  commitAll,
  latest,
  lead,
  logOf,
  members,
  type Node,
  type TestCase,
  testOf,
  write,
} from '../test-nodes.ts';

export const learnersFirst = testOf(
  ['members', 'onChangeMembers', 'logReceivers', 'onLearnerProgress'],
  (randomOptions) => [
    catchesUp(0, ['n2', 'n3']),
    twoLearners,
    ...[0, 1].map(isFarBehind),
    joinsAgain,
    joinsOneNode,
    ...randomChanges(randomOptions, 'learners'),
    // n3 is down. Entry 5 is the leader's no-op, and entry 6 adds the learner.
    ...[0, 2, 5, 6].map((compacted) => catchesUp(compacted, ['n2'])),
    bothCatchUpEarly,
    losesItsPromotion,
  ],
);

/** `running`: the voters that reply to the leader. */
const catchesUp =
  (compacted: number, running: readonly string[]): TestCase =>
  (start) => {
    const node = withLearner(start(logOf([1, 1, 1, 1]), 'n1', compacted), running);
    acknowledge(node, running);
    for (const stored of [2, node.state.commitIndex - 1]) staysLearner(node, stored);
    catchUp(node, 'n4');
  };

/** Only the snapshot names the learners. The second one catches up first. */
const twoLearners: TestCase = (start) => {
  const node = lead(start(logOf([1], { 1: members(2, ['n1', 'n2', 'n3'], ['n4', 'n5']) }), 'n1', 1));
  commitAll(node);
  catchUp(node, 'n5');
};

/** Two learners catch up while the leader may not change the members yet. It must still promote one at a time. */
const bothCatchUpEarly: TestCase = (start) => {
  const node = lead(start(logOf([1], { 1: members(2, ['n1', 'n2', 'n3'], ['n4', 'n5']) })));
  for (const learner of ['n4', 'n5']) catchUp(node, learner);
  for (const learner of ['n4', 'n5']) {
    commitAll(node);
    catchUp(node, learner);
  }
};

/** n3 falls behind, which must not delay the promotion of n4. Another leader overwrites the promotion, so n1 must propose it again. */
const losesItsPromotion: TestCase = (start) => {
  const node = withLearner(start(logOf([1])));
  acknowledge(node, ['n2']);
  const { commitIndex, currentTerm } = node.state;
  catchUp(node, 'n4');
  append(node, 'n2', currentTerm + 1, commitIndex, logOf([currentTerm + 1]), commitIndex);
  commitAll(lead(node));
  catchUp(node, 'n4');
};

/** The learner replies late. It stores the entry that added it, but many others have followed since. */
const isFarBehind =
  (compacted: number): TestCase =>
  (start) => {
    const node = withLearner(start(logOf([1]), 'n1', compacted));
    const added = node.state.log.length;
    for (let entry = 0; entry < 20; entry++) write(node);
    commitAll(node);
    node.now += 10_000;
    staysLearner(node, added);
  };

/** The node was a voter once. It was removed, lost its disk, and is added again. */
const joinsAgain: TestCase = (start) => {
  const node = withLearner(start(logOf([1])));
  // The learner catches up before the entry that adds it is committed.
  catchUp(node, 'n4');
  commitAll(node);
  catchUp(node, 'n4');
  commitAll(node);
  change(node, 'remove', 'n4', latest(node).version);
  commitAll(node);
  change(node, 'add', 'n4', latest(node).version);
  commitAll(node);
  node.fires('heartbeat');
  staysLearner(node, 1);
  catchUp(node, 'n4');
};

/** If the second node voted at once, the cluster could commit nothing until this node has caught up. */
const joinsOneNode: TestCase = (start) => {
  const node = lead(start(logOf([1], { 1: members(2, ['n1']) }), 'n1', 1));
  commitAll(node);
  const { voters } = change(node, 'add', 'n4', 2);
  const { me, commitIndex: committed } = node.state;
  check(!voters.includes('n4'), 'votes-too-early', { node: me, member: 'n4', stored: 0, committed });
};

/** The learner stores only a part of the committed entries. */
function staysLearner(node: Node, stored: number): void {
  acknowledge(node, ['n4'], stored);
  const { me, commitIndex: committed } = node.state;
  check(!latest(node).voters.includes('n4'), 'votes-too-early', { node: me, member: 'n4', stored, committed });
}

function withLearner(node: Node, running: readonly string[] = ['n2', 'n3']): Node {
  lead(node);
  acknowledge(node, running);
  const { voters } = change(node, 'add', 'n4', 0);
  const { commitIndex: committed } = node.state;
  check(!voters.includes('n4'), 'votes-too-early', { node: node.me, member: 'n4', stored: 0, committed });
  node.fires('heartbeat');
  const isServed = node.sent.some(({ to }) => to === 'n4');
  check(isServed, 'not-sent', { node: node.me, member: 'n4' });
  return node;
}
