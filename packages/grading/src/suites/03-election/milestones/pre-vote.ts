/**
 * Dissertation §9.6: tests that a node asks the others whether it could win before it starts an election. So a node that was
 * disconnected does not disturb the leader. Optional.
 */
import { copyPlainData, findDifference, NotWritten } from '@weekend/protocol';
import { type Election, heartbeatInterval, type Raft, type Role } from '@weekend/raft';
import type { SimulateOptions } from '../../../run.ts';
import { trySeeds } from '../../../seeds.ts';
import { StageError } from '../../../stage-errors.ts';
import type { MilestoneTest } from '../../../suite.ts';
import { standing } from '../../raft/check.ts';
import {
  emptyLog,
  heartbeat,
  type LogEnd,
  names,
  ofKind,
  preVote,
  preVoteReply,
  requestVote,
  three,
  vote,
} from '../../raft/messages.ts';
import { check } from '../check.ts';
import { Cluster } from '../cluster.ts';
import { timeout } from '../election-timeouts.ts';
import { handlers } from '../node.ts';
import {
  type ElectionScenario,
  isLeader,
  makeCandidate,
  type Node,
  runElectionScenarios,
  stillLeads,
} from '../test-nodes.ts';
import type { PreVoteReason } from '../texts/pre-vote.en.ts';
import { keepsWaitingOn } from '../timer-rules.ts';
import { checkFullGrant, checkFullRefusal, checkVoteRefused } from '../vote-checks.ts';
import { checkRequest } from './stand-for-election.ts';
import { logPairs } from './up-to-date-log.ts';

export const preVoteFirst: MilestoneTest<Election> = (stage, randomOptions) => {
  const missing = (['onPreVote', 'onPreVoteReply'] as const).filter((name) => !stage[name]);
  const [handler] = missing;
  if (handler) throw new StageError(new NotWritten(`not written yet: ${missing.join(', ')}`, { handler }));
  return (
    runElectionScenarios(stage, [...handlers, 'onPreVote', 'onPreVoteReply'], scenes, []) ??
    trySeeds({ ...randomOptions, seeds: Math.ceil(randomOptions.seeds / 10) }, partlyCutOff(stage))
  );
};

const five = names(5);

const askingChangesNothing: ElectionScenario = (testNodes) => {
  const n1 = testNodes.follower(three, { term: 4, votedFor: 'n2', log: [1, 3] });
  changesNothing(n1, 'sent', () => n1.fires('election'));
  for (const peer of n1.peers) {
    const request = ofKind('PreVote', n1.sent).find(({ to }) => to === peer)?.message;
    check(request !== undefined, 'no-pre-vote', { node: 'n1', to: peer });
    checkRequest('n1', peer, request, { term: 4, candidateId: 'n1', lastLogIndex: 2, lastLogTerm: 3 });
  }
};

const aMajorityWouldVote: ElectionScenario = (testNodes) => {
  const n1 = testNodes.follower(five, { term: 4 });
  n1.fires('election');
  for (const peer of ['n2', 'n2', 'n3']) n1.hears(peer, preVoteReply(4, peer === 'n2'));
  n1.hears('n4', preVoteReply(3, true));
  check(asksStill(n1, 4), 'pre-vote-without-majority', { ...standing(n1.state), votes: 2, size: 5 });
  n1.hears('n4', preVoteReply(4, true));
  hasStarted(n1, 3);
};

const neitherMoreNorLess =
  (size: number): ElectionScenario =>
  (testNodes) => {
    const n1 = testNodes.follower(names(size), { term: 4 });
    n1.fires('election');
    const others = Math.floor(size / 2);
    for (const [i, peer] of n1.peers.slice(0, others).entries()) {
      check(asksStill(n1, 4), 'pre-vote-without-majority', { ...standing(n1.state), votes: i + 1, size });
      n1.hears(peer, preVoteReply(4, true));
    }
    hasStarted(n1, others + 1);
  };

/** A reply shows only that the node received no heartbeat at that time. Ten timeouts later, it does not count any more. */
const oldRepliesExpire: ElectionScenario = (testNodes) => {
  const n1 = testNodes.follower(five, { term: 4 });
  n1.fires('election');
  n1.hears('n2', preVoteReply(4, true));
  for (let round = 0; round < 10; round++) n1.fires('election');
  n1.hears('n3', preVoteReply(4, true));
  check(asksStill(n1, 4), 'pre-vote-without-majority', { ...standing(n1.state), votes: 2, size: 5 });
};

/** A candidate that loses its connection must not increase its term again and again either. */
const aCandidateAsksAgain: ElectionScenario = (testNodes) => {
  const n1 = testNodes.candidate(three, { term: 4 });
  const { currentTerm } = n1.state;
  for (let round = 0; round < 5; round++) {
    n1.fires('election');
    check(n1.state.currentTerm === currentTerm, 'no-pre-vote', { node: 'n1', to: 'n2' });
  }
};

const comparesLogs =
  ({ log, end, isUpToDate }: (typeof logPairs)[number]): ElectionScenario =>
  (testNodes) => {
    const n1 = testNodes.follower(three, { term: 6, log });
    n1.hears('n2', preVote(6, 'n2', end));
    wouldVote(n1, 'n2', isUpToDate, isUpToDate ? 'would-vote' : 'outdated-log');
  };

const aloneItNeedsNobody: ElectionScenario = (testNodes) => {
  const n1 = testNodes.follower(['n1']);
  makeCandidate(n1);
  check(isLeader(n1), 'majority-ignored', { ...standing(n1.state), votes: 1, size: 1, votedIn: n1.state.currentTerm });
};

const answeringChangesNothing: ElectionScenario = (testNodes) => {
  const n1 = testNodes.follower(three, { term: 4, votedFor: 'n2', log: [1, 3] });
  const end: LogEnd = { lastLogIndex: 2, lastLogTerm: 3 };
  for (const asker of ['n3', 'n2', 'n3']) {
    changesNothing(n1, 'answered', () => n1.hears(asker, preVote(4, asker, end)));
    wouldVote(n1, asker, true, 'would-vote');
  }
  n1.hears('n3', preVote(4, 'n3', emptyLog));
  wouldVote(n1, 'n3', false, 'outdated-log');
  checkFullGrant(n1, requestVote(5, 'n2', end));
  checkFullRefusal(n1, requestVote(5, 'n3', end));
};

const notWhileALeaderIsHeard: ElectionScenario = (testNodes) => {
  const n1 = testNodes.follower(three, { term: 4 });
  n1.hears('n2', heartbeat(4, 'n2'));
  n1.hears('n3', preVote(4, 'n3'));
  wouldVote(n1, 'n3', false, 'recent-heartbeat');
  n1.now += timeout(n1) - 1;
  n1.fires('election');
  n1.hears('n3', preVote(n1.state.currentTerm, 'n3'));
  wouldVote(n1, 'n3', true, 'silent-leader');
};

/** The replies arrive after the node has received a heartbeat, so it must not start an election. */
const aLeaderComesFirst: ElectionScenario = (testNodes) => {
  const n1 = testNodes.follower(five, { term: 4 });
  n1.fires('election');
  n1.hears('n2', heartbeat(4, 'n2'));
  for (const peer of ['n3', 'n4', 'n5']) if (n1.state.currentTerm === 4) n1.hears(peer, preVoteReply(4, true));
  check(asksStill(n1, 4), 'pre-vote-despite-leader', standing(n1.state));
};

/** A candidate that never wins must not keep other nodes from starting an election. */
const askedAgainAndAgain: ElectionScenario = (testNodes) => {
  const n1 = testNodes.follower(three, { term: 4 });
  keepsWaitingOn(n1, 'pre-votes', () => n1.hears('n3', preVote(4, 'n3')));
};

const theLeaderWouldNot: ElectionScenario = (testNodes) => {
  const n1 = testNodes.leader(three, { term: 4 });
  const { currentTerm } = n1.state;
  n1.hears('n3', preVote(currentTerm, 'n3'));
  wouldVote(n1, 'n3', false, 'is-leader');
  stillLeads(n1, currentTerm, 'pre-vote');
};

type NodeEvent = (node: Node, term: number) => unknown;

const sameLog: LogEnd = { lastLogIndex: 1, lastLogTerm: 1 };
const timesOut: NodeEvent = (node) => node.fires('election');

const preVoteMessages: readonly NodeEvent[] = [
  (node, term) => node.hears('n2', preVote(term, 'n2', sameLog)),
  (node, term) => node.hears('n3', preVote(term, 'n3', sameLog)),
  (node, term) => node.hears('n3', preVote(term, 'n3', emptyLog)),
  (node, term) => node.hears('n3', preVote(term - 1, 'n3', sameLog)),
  (node, term) => node.hears('n4', preVoteReply(term, true)),
  (node, term) => node.hears('n4', preVoteReply(term - 1, true)),
  (node, term) => node.peers.map((peer) => node.hears(peer, preVoteReply(term, false))),
];

const voterEvents: readonly NodeEvent[] = [
  ...preVoteMessages,
  timesOut,
  (node, term) => node.hears('n2', heartbeat(term, 'n2')),
  (node, term) => node.hears('n4', heartbeat(term - 1, 'n4')),
  (node, term) => node.hears('n4', requestVote(term, 'n4', emptyLog)),
  (node, term) => node.hears('n4', vote(term - 1)),
];

/** Any two events, also while the node asks for pre-votes. */
const eventPairs: readonly NodeEvent[][] = voterEvents.flatMap((first) => voterEvents.map((next) => [first, next]));
const voterPaths: readonly NodeEvent[][] = [...eventPairs, ...eventPairs.map((pair) => [timesOut, ...pair])];

/** Pre-Vote does not end the term, so the node's vote must stay, in memory and on the disk. */
const keepsItsVote = (role: Role['kind'], path: readonly NodeEvent[]): ElectionScenario[] =>
  [false, true].map((crashes) => (testNodes) => {
    testNodes.checksHandlers = false;
    const n1 = testNodes[role](five, { term: 4, log: [1] });
    const term = n1.state.currentTerm;
    if (role === 'follower') checkFullGrant(n1, requestVote(term, 'n2', sameLog));
    for (const happens of path) happens(n1, term);
    if (crashes) n1.crashes();
    checkVoteRefused(n1, requestVote(term, 'n3', sameLog));
  });

const scenes = [
  askingChangesNothing,
  aMajorityWouldVote,
  ...[2, 3, 4, 5, 6, 7].map(neitherMoreNorLess),
  oldRepliesExpire,
  aCandidateAsksAgain,
  ...logPairs.map(comparesLogs),
  aloneItNeedsNobody,
  answeringChangesNothing,
  notWhileALeaderIsHeard,
  aLeaderComesFirst,
  askedAgainAndAgain,
  theLeaderWouldNot,
  ...voterPaths.flatMap((path) => keepsItsVote('follower', path)),
  ...preVoteMessages.flatMap((event) => [...keepsItsVote('candidate', [event]), ...keepsItsVote('leader', [event])]),
];

/** One node is cut off from the leader only, or from all nodes. Neither case may end the leader's term. */
const partlyCutOff = (stage: Election) => (seed: number, simulate: SimulateOptions<Raft>) => {
  const cluster = new Cluster(stage, { seed, simulate, nodes: three });
  return cluster.run(() => {
    const { me: leader, currentTerm } = cluster.settles();
    const [away] = three.filter((node) => node !== leader) as [string];
    cluster.passes(2 * heartbeatInterval);
    if (seed % 2 === 0) cluster.sim.partition([[away]]);
    else {
      cluster.sim.cut(leader, away);
      cluster.sim.cut(away, leader);
    }
    cluster.passesTimeouts(20);
    cluster.sim.heal();
    const { me, currentTerm: term } = cluster.settles();
    const isSame = me === leader && term === currentTerm;
    check(isSame, 'leader-replaced', { leader, term: currentTerm, away, now: { leader: me, term } });
  });
};

const asksStill = ({ state, sent }: Node, term: number): boolean =>
  state.currentTerm === term && ofKind('RequestVote', sent).length === 0;

/** Fails if the node has not started an election. `votes` includes its own. */
function hasStarted({ state, sent, peers }: Node, votes: number): void {
  const hasAsked = state.currentTerm > 4 && ofKind('RequestVote', sent).length === peers.length;
  check(hasAsked, 'pre-vote-majority-ignored', { ...standing(state), votes, size: peers.length + 1 });
}

/** Fails if the node's state of Figure 2 changes, in memory or on the disk. */
function changesNothing(node: Node, event: 'sent' | 'answered', happens: () => void): void {
  const kept = () => {
    const { currentTerm, votedFor, log } = node.state;
    return copyPlainData({ currentTerm, votedFor, log, saved: node.disk });
  };
  const before = kept();
  happens();
  const changed = findDifference(before, kept(), '');
  check(!changed, 'pre-vote-changed-state', { node: node.me, event, field: changed?.slice(1) ?? '' });
}

function wouldVote(node: Node, candidate: string, expected: boolean, reason: PreVoteReason): void {
  const yes = ofKind('PreVoteReply', node.sent).some(({ to, message }) => to === candidate && message.voteGranted);
  check(yes === expected, 'pre-vote-reply', { node: node.me, candidate, reason });
}
