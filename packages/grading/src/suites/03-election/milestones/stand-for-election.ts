/**
 * §5.2, Figure 2 "Candidates": tests that a node that receives no heartbeats for too long requests votes from all
 * others.
 */

import type { Election, Message, PreVote, RequestVote, Term } from '@weekend/raft';
import { withOddInput } from '../../../scenario.ts';
import type { MilestoneTest } from '../../../suite.ts';
import { standing } from '../../raft/check.ts';
import {
  endOf,
  heartbeat,
  type LogEnd,
  names,
  ofKind,
  refusal,
  requestVote,
  three,
  vote,
} from '../../raft/messages.ts';
import { type Start, setPeers } from '../../raft/test-nodes.ts';
import { check } from '../check.ts';
import { logOf } from '../node.ts';
import {
  afterLongPartition,
  type ElectionScenario,
  isLeader,
  makeCandidate,
  type Node,
  runElectionScenarios,
} from '../test-nodes.ts';

const oddNames = ['0', '10', '2', '1'];

export const standForElection: MilestoneTest<Election> = (stage) =>
  runElectionScenarios(
    stage,
    ['onElectionTimeout'],
    [
      stands(three, {}),
      stands(['n3', 'n1', 'n2', 'n4', 'n5'], { term: 6, votedFor: 'n2', log: [1, 1, 4, 4] }),
      stands(names(9), { term: 3 }),
      // Names can look like numbers, and `10` can come before `2`.
      withOddInput('names', stands(oddNames, { term: 1, log: [1] }), oddNames),
      // §5.2: a candidate that neither wins nor loses starts another election.
      stands(names(5), { term: 2, log: [1, 2] }, 12),
      withAChangedLog,
      withOddInput('peers', withOtherPeers, ['n3', 'n4']),
      ...earlierMessages.flatMap((message) => [afterHearing('follower', message), afterHearing('candidate', message)]),
      twoNodesTogether,
      afterLongPartition(standsAgain),
    ],
  );

const stands =
  (nodes: readonly string[], start: Start, elections = 1): ElectionScenario =>
  (testNodes) => {
    const node = testNodes.follower(nodes, start);
    const end = endOf(node.state.log);
    for (let election = 0; election < elections; election++) {
      makeCandidate(node);
      asksForVotes(node, end);
    }
  };

/** Between its elections, the node follows leaders that replace the end of its log. */
const withAChangedLog: ElectionScenario = (testNodes) => {
  const n1 = testNodes.follower(names(5), { term: 2, log: [1, 2] });
  makeCandidate(n1);
  for (const count of [1, 3, 1, 1]) {
    const { currentTerm, log } = n1.state;
    log.splice(2, log.length, ...logOf(Array(count).fill(currentTerm)));
    makeCandidate(n1);
    asksForVotes(n1, { lastLogIndex: 2 + count, lastLogTerm: currentTerm });
  }
};

const earlierMessages: readonly ((term: Term) => Message)[] = [
  (term) => heartbeat(term, 'n2'),
  (term) => requestVote(term, 'n2'),
  (term) => requestVote(term, 'n2', { lastLogIndex: 3, lastLogTerm: 2 }),
  refusal,
  vote,
];

/** A candidate may need the vote of n2, whatever n2 sent earlier. Skipping n2 only once costs just one timeout. */
const afterHearing =
  (role: 'follower' | 'candidate', message: (term: Term) => Message): ElectionScenario =>
  (testNodes) => {
    const n1 = testNodes[role](names(5), { term: 3, log: [1, 2] });
    n1.hears('n2', message(n1.state.currentTerm));
    // The milestones `majority` and `election-timer` report these mistakes.
    if (isLeader(n1) || !n1.timers.has('election')) return;
    makeCandidate(n1);
    makeCandidate(n1);
    asksEveryPeer(n1);
  };

function standsAgain(node: Node): void {
  makeCandidate(node);
  asksForVotes(node, endOf(node.state.log));
}

const withOtherPeers: ElectionScenario = (testNodes) => {
  const n1 = testNodes.candidate(three);
  setPeers(n1, ['n3', 'n4']);
  makeCandidate(n1);
  asksForVotes(n1, endOf([]));
};

/** Two candidates run in one process. Each must vote for itself, so the code must not keep the vote in a global variable. */
const twoNodesTogether: ElectionScenario = (testNodes) => {
  const n1 = testNodes.follower(['n1', 'n2', 'n3']);
  const n3 = testNodes.follower(['n3', 'n1', 'n2']);
  for (const node of [n1, n3, n1]) makeCandidate(node);
  for (const node of [n1, n3]) votesForItself(node);
};

function asksForVotes(node: Node, end: LogEnd): void {
  const { me, state, disk } = node;
  const { currentTerm: term } = state;
  check(state.role.kind === 'candidate', 'not-candidate', standing(state));
  votesForItself(node);
  const saved = { term: disk.currentTerm ?? null, votedFor: disk.votedFor ?? null };
  const isSaved = saved.term === term && saved.votedFor === me;
  check(isSaved, 'vote-not-saved', { node: me, candidate: me, term, saved });
  asksEveryPeer(node);
  const expected = { term, candidateId: me, ...end };
  for (const { to, message } of ofKind('RequestVote', node.sent)) {
    check(to !== me, 'asked-itself', { node: me });
    checkRequest(me, to, message, expected);
  }
  // The timer must run during the election, because there may be no winner.
  check(node.timers.has('election'), 'no-timer', standing(state));
}

export function asksEveryPeer({ me, peers, state, sent }: Node): void {
  const missing = peers.filter((peer) => !ofKind('RequestVote', sent).some(({ to }) => to === peer));
  check(missing.length === 0, 'nodes-not-asked', { node: me, term: state.currentTerm, missing });
}

/** Checks the fields of a vote request. A PreVote has the same fields. */
export function checkRequest(node: string, to: string, message: RequestVote | PreVote, expected: Fields): void {
  for (const field of ['term', 'candidateId', 'lastLogIndex', 'lastLogTerm'] as const) {
    const [found, right] = [message[field], expected[field]];
    check(found === right, 'wrong-request', { node, to, kind: message.kind, field, found, expected: right });
  }
}

type Fields = Omit<RequestVote, 'kind'>;

function votesForItself({ me, state }: Node): void {
  const { votedFor, currentTerm } = state;
  check(votedFor === me, 'no-own-vote', { node: me, term: currentTerm, votedFor });
}
