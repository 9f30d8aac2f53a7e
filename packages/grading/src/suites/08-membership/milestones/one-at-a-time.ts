/**
 * Dissertation §4.1: tests that a leader changes one node at a time, and only after the previous change is committed.
 */
import type { Members } from '@weekend/raft';
import { check } from '../check.ts';
import { randomChanges, requestChange } from '../random-changes.ts';
import {
  acknowledge,
  always,
  append,
  change,
  commitAll,
  latest,
  lead,
  logOf,
  members,
  type TestCase,
  testOf,
  write,
} from '../test-nodes.ts';

export const oneAtATime = testOf(['members', 'onChangeMembers'], (randomOptions) => [
  ...clusters.flatMap(everyRequest),
  isNoLeader,
  losesItsChange,
  ...randomChanges(randomOptions, 'requests'),
  ...[0, 1, 2].flatMap((compacted) => oneVoterIsDown(compacted)),
  ...oneVoterIsDown(0, true),
  ...[0, always].map(shrinksToOneVoter),
]);

/** One name contains another: n20 and n2. */
const clusters = [
  members(1, ['n1', 'n20', 'n3'], ['n4']),
  members(9, ['n1', 'n20', 'n4']),
  members(1, ['n1'], ['n4']),
  members(1, ['n1']),
];

/** Each request arrives with an outdated version and with the current one. A second request follows before the commit. */
const everyRequest = (cluster: Members): TestCase[] =>
  (['add', 'remove'] as const).flatMap((what) =>
    ['n2', 'n4', 'n1'].map((member) => (start) => {
      const node = lead(start(logOf([1, 1], { 2: cluster })));
      commitAll(node);
      for (const read of [cluster.version - 1, cluster.version]) requestChange(node, { change: what, member }, read);
      write(node);
      write(node);
      requestChange(node, { change: what, member: 'n3' }, latest(node).version);
    }),
  );

/** n3 never replies, or it stops replying. The operator replaces it, and begins with either request. */
const oneVoterIsDown = (compacted: number, hasReplied = false): TestCase[] =>
  [replacement, replacement.toReversed()].map((requests) => (start) => {
    const node = lead(start(logOf([1, 1], { 2: members(1, ['n1', 'n2', 'n3']) }), 'n1', compacted));
    if (hasReplied) for (const step of [commitAll, write]) step(node);
    for (const request of requests) {
      acknowledge(node, ['n2']);
      requestChange(node, request, latest(node).version);
    }
  });

const replacement = [
  { change: 'remove', member: 'n3' },
  { change: 'add', member: 'n4' },
] as const;

const shrinksToOneVoter =
  (compacted: number): TestCase =>
  (start) => {
    const node = lead(start(logOf([1]), 'n1', compacted));
    for (const member of ['n3', 'n2', 'n1']) {
      commitAll(node);
      const { voters } = change(node, 'remove', member, latest(node).version);
      check(voters.length > 0, 'last-voter-removed', { node: node.me });
    }
  };

const isNoLeader: TestCase = (start) => {
  const node = start(logOf([1, 1]));
  change(node, 'add', 'n4', 0);
  check(node.state.log.length === 2, 'follower-changes', { node: node.me });
};

/** Another leader overwrites the change of n1. When n1 leads again, no change is in progress. */
const losesItsChange: TestCase = (start) => {
  const node = lead(start(logOf([1, 1], { 2: members(1, ['n1', 'n2', 'n3']) })));
  commitAll(node);
  const { commitIndex, currentTerm } = node.state;
  requestChange(node, { change: 'add', member: 'n4' }, 1);
  append(node, 'n2', currentTerm + 1, commitIndex, logOf([currentTerm + 1]), commitIndex);
  commitAll(lead(node));
  requestChange(node, { change: 'add', member: 'n4' }, 1);
};
