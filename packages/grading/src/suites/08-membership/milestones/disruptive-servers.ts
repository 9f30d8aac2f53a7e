/**
 * Dissertation §4.2.3: tests that removed nodes do not disturb the cluster, and that voters can still elect a new
 * leader.
 */
import type { Address, Millis } from '@weekend/protocol';
import { type Entry, electionTimeout } from '@weekend/raft';
import { withOddInput } from '../../../scenario.ts';
import { heartbeat, requestVote } from '../../raft/messages.ts';
import { check } from '../check.ts';
import { requestChange } from '../random-changes.ts';
import {
  acknowledge,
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

export const disruptiveServers = testOf(['members', 'onChangeMembers', 'logReceivers', 'ignoresVoteRequest'], () => [
  ...[0, 1, 2].flatMap((compacted) =>
    voteRequests().map(
      (act): TestCase =>
        (start, stage) =>
          act((log, me) => start(log, me, compacted), stage),
    ),
  ),
  // n1 has missed the entries that added n3 again.
  (start) => votes(start(logOf([1, 1], { 2: members(1, ['n1', 'n2']) })), 'n3', 0),
  // The log of the candidate is shorter, but more up to date.
  (start) => votes(start(logOf([1, 1, 1])), 'n3', 0, 2),
  (start) => votes(start(logOf([1, 1, 1], { 3: members(1, ['n1', 'n2', 'n3'], ['n4']) })), 'n3', 0, 2),
  withOddInput('transfer', (start) => {
    const node = start(log);
    node.state.receiving = { term: 4, lastIndex: 5, chunks: [] };
    node.hears('n2', heartbeat(4, 'n2'));
    node.now += 2 * electionTimeout.max - 1;
    votes(node, 'n3', 2 * electionTimeout.max);
  }),
  learnsOfRemoval(logOf([1]), ['n3']),
  learnsOfRemoval(logOf([1], { 1: members(1, ['n1', 'n2', 'n3', 'n4', 'n5'], ['n6']) }), ['n3', 'n4', 'n2'], 1),
]);

const voteRequests = (): TestCase[] => [
  ...['n1', 'n4', 'n5'].flatMap((me) =>
    ['n3', 'n4', 'n6'].flatMap((from) => (from === me ? [] : silences.map((ms) => hearsCandidate(me, from, ms)))),
  ),
  leaderLeads,
  candidateVotes,
];

/** n4 is a learner, and n5 and n6 are not in this log. All can be voters in the log of the candidate. */
const log = logOf([1, 1], { 2: members(1, ['n1', 'n2', 'n3'], ['n4']) });

/** The times between the last heartbeat and the vote request. 0: no heartbeat has arrived. */
const silences = [0, 1, electionTimeout.min - 1, 2 * electionTimeout.max];

const hearsCandidate =
  (me: Address, from: Address, silence: Millis): TestCase =>
  (start) => {
    const node = start(log, me);
    if (silence > 0) node.hears('n2', heartbeat(4, 'n2'));
    // The delivery of the request takes 1 ms.
    node.now += Math.max(0, silence - 1);
    if (silence === 0 || silence > electionTimeout.min) return votes(node, from, silence);
    ignores(node, from, 'follower');
    node.now += electionTimeout.min - silence;
    votes(node, from, electionTimeout.min + 1);
  };

const leaderLeads: TestCase = (start) => {
  const node = lead(start(log));
  const removeLeader = () => requestChange(node, { change: 'remove', member: 'n1' }, 1);
  for (const step of [write, commitAll, removeLeader]) {
    step(node);
    // The milestone `removed-leader` reports a leader that steps down too early.
    if (node.state.role.kind !== 'leader') return;
    for (const from of ['n3', 'n4', 'n5']) ignores(node, from, 'leader');
    node.now += electionTimeout.max;
  }
};

const candidateVotes: TestCase = (start) => {
  const node = start(log);
  node.fires('election');
  votes(node, 'n3', 0);
};

function ignores(node: Node, from: Address, role: 'leader' | 'follower'): void {
  const { currentTerm } = node.state;
  const term = currentTerm + (from === 'n3' ? 1 : 20);
  node.hears(from, requestVote(term, from, { lastLogIndex: 9, lastLogTerm: currentTerm }));
  check(node.state.currentTerm === currentTerm, 'disturbed', { node: node.me, role, term });
}

function votes(node: Node, from: Address, silence: Millis, lastLogTerm = 1): void {
  node.hears(from, requestVote(node.state.currentTerm + 1, from, { lastLogIndex: 2, lastLogTerm }));
  const isGranted = node.sent.some(({ message }) => message.kind === 'RequestVoteReply' && message.voteGranted);
  check(isGranted, 'ignores-every-request', { node: node.me, silence });
}

/** The leader must inform a removed voter. Otherwise, that node starts elections. */
const learnsOfRemoval =
  (entries: readonly Entry[], removed: readonly Address[], compacted = 0): TestCase =>
  (start) => {
    const node = lead(start(entries, 'n1', compacted));
    for (const member of removed) {
      commitAll(node);
      const remove = () => requestChange(node, { change: 'remove', member }, latest(node).version);
      for (const step of [remove, write, () => acknowledge(node, [member], node.state.commitIndex)]) {
        step(node);
        node.fires('heartbeat');
        const isSent = node.sent.some(({ to }) => to === member);
        check(isSent, 'removal-not-sent', { node: node.me, member });
      }
    }
  };
