/**
 * §5.2: tests that a candidate becomes leader as soon as a majority of the whole cluster has voted for it in this term, and does
 * not become leader a second time.
 */
import type { Election } from '@weekend/raft';
import { alsoWithNames, withOddInput } from '../../../scenario.ts';
import type { MilestoneTest } from '../../../suite.ts';
import { standing } from '../../raft/check.ts';
import {
  heartbeat,
  heartbeatRefused,
  names,
  ofKind,
  preVoteReply,
  refusal,
  requestVote,
  vote,
} from '../../raft/messages.ts';
import { setPeers } from '../../raft/test-nodes.ts';
import { check } from '../check.ts';
import { manyCampaigns } from '../many-campaigns.ts';
import {
  checkLeadsExactlyWith,
  type ElectionScenario,
  isLeader,
  makeCandidate,
  makeLeader,
  runElectionScenarios,
  stillLeads,
} from '../test-nodes.ts';
import { checkVoteRefused } from '../vote-checks.ts';
import { asksEveryPeer } from './stand-for-election.ts';

export const majority: MilestoneTest<Election> = (stage, randomOptions) =>
  runElectionScenarios(
    stage,
    ['onNewerTerm', 'onElectionTimeout', 'onRequestVote', 'onRequestVoteReply'],
    [
      ...sizes.map((size) => winsWithMajority(size, 0)),
      withOddInput('size', winsWithMajority(1, 0)),
      ...sizes.slice(1).map((size) => winsWithMajority(size, Math.floor((size - 1) / 2))),
      ...[3, 4, 5].map((size) => winsWithMajority(size, Math.floor((size - 1) / 2), true)),
      withOddInput('size', aloneWithALog),
      ...unusualNames.flatMap((names) => alsoWithNames(names, eachVoteTwice)),
      ...[4, 5].map(afterALeader),
      aNoIsAnAnswer,
      answersOfAnOlderTerm,
      aLateRefusalOfAVoter,
      answersToAFollower,
      aGrantFromANewerTerm,
      onlyOnce,
      aLeaderKeepsItsVote,
      twoNodesTogether,
      afterTheClusterHasGrown,
      ...(stage.onPreVoteReply ? [latePreVotes] : []),
      ...manyCampaigns(randomOptions),
      asksEveryPeerAgain,
    ],
  );

/** Clusters of 2 and 4 nodes, and a single node, reveal the most common mistakes. */
const sizes = [2, 3, 4, 5, 6, 7];

/** The first `against` nodes refuse, because they are candidates too. The others grant their votes. */
const winsWithMajority =
  (size: number, against: number, isSecondElection = false): ElectionScenario =>
  (testNodes) => {
    const n1 = testNodes.candidate(names(size), { term: 3 });
    if (isSecondElection) {
      // Other nodes refuse in the first election. Late refusals also arrive during the second one.
      const old = refusal(n1.state.currentTerm);
      for (const peer of n1.peers.slice(-against)) n1.hears(peer, old);
      makeCandidate(n1);
      for (const peer of n1.peers) n1.hears(peer, old);
    }
    const { currentTerm } = n1.state;
    checkLeadsExactlyWith(n1, 1, size);
    for (const peer of n1.peers.slice(0, against)) {
      for (const message of [refusal(currentTerm), requestVote(currentTerm, peer)]) {
        n1.hears(peer, message);
        checkLeadsExactlyWith(n1, 1, size);
      }
    }
    n1.peers.slice(against).forEach((peer, i) => {
      n1.hears(peer, vote(currentTerm));
      checkLeadsExactlyWith(n1, i + 2, size, currentTerm);
    });
  };

/** A cluster of one node that was the leader before and has a log. */
const aloneWithALog: ElectionScenario = (testNodes) => {
  const n1 = testNodes.candidate(['n1'], { term: 3, votedFor: 'n1', log: [1, 3] });
  checkLeadsExactlyWith(n1, 1, 1);
};

/** The previous leader is still a member, and its vote counts. */
const afterALeader =
  (size: number): ElectionScenario =>
  (testNodes) => {
    const n1 = testNodes.follower(names(size), { term: 3, votedFor: 'n3' });
    n1.hears('n3', heartbeat(3, 'n3'));
    makeCandidate(n1);
    const { currentTerm } = n1.state;
    for (const [i, peer] of n1.peers.entries()) {
      n1.hears(peer, vote(currentTerm));
      checkLeadsExactlyWith(n1, i + 2, size, currentTerm);
    }
  };

/** Stage 08 changes `peers` while the node runs. */
const afterTheClusterHasGrown: ElectionScenario = (testNodes) => {
  const n1 = testNodes.leader(names(3), { term: 3 });
  n1.hears('n2', heartbeatRefused(n1.state.currentTerm + 1));
  // The milestones `newer-term` and `election-timer` report these mistakes.
  if (isLeader(n1) || !n1.timers.has('election')) return;
  setPeers(n1, names(5).slice(1));
  makeCandidate(n1);
  const term = n1.state.currentTerm;
  n1.hears('n2', vote(term));
  check(!isLeader(n1), 'leader-too-early', { node: 'n1', term, votes: 2, size: 5, needed: 3, hasGrown: true });
};

/** A node's name can be the beginning of another node's name, such as `1` and `10`. */
const unusualNames = [
  ['0', '1', '10', '2', '3'],
  ['0', '10', '1', '3', '2'],
];

const eachVoteTwice =
  (names: readonly string[]): ElectionScenario =>
  (testNodes) => {
    const candidate = testNodes.candidate(names, { term: 3 });
    const { currentTerm } = candidate.state;
    for (const [i, peer] of candidate.peers.entries()) {
      for (let copy = 0; copy < 2; copy++) {
        candidate.hears(peer, vote(currentTerm));
        checkLeadsExactlyWith(candidate, i + 2, 5, currentTerm);
      }
    }
  };

/**
 * A refusal must not cause a new request. Otherwise, the candidate sends messages as fast as the network can deliver
 * them.
 */
const aNoIsAnAnswer: ElectionScenario = (testNodes) => {
  const n1 = testNodes.candidate(names(5), { term: 3 });
  const { currentTerm } = n1.state;
  let asked = 0;
  for (let answers = 0; answers < 20; answers++) {
    n1.hears('n2', refusal(currentTerm));
    asked += ofKind('RequestVote', n1.sent).length;
  }
  check(asked < 20, 'asked-after-refusal', { node: 'n1', refusals: 20, requests: asked });
};

/** The replies arrive after the candidate has started its next election, so they do not count. */
const answersOfAnOlderTerm: ElectionScenario = (testNodes) => {
  const n1 = testNodes.candidate(names(3), { term: 3 });
  const old = n1.state.currentTerm;
  makeCandidate(n1);
  for (const peer of n1.peers) {
    n1.hears(peer, vote(old));
    checkLeadsExactlyWith(n1, 1, 3);
  }
  n1.hears('n3', refusal(old));
  n1.hears('n2', vote(n1.state.currentTerm));
  checkLeadsExactlyWith(n1, 2, 3);
};

const aLateRefusalOfAVoter: ElectionScenario = (testNodes) => {
  const n1 = testNodes.candidate(names(5), { term: 3 });
  const { currentTerm } = n1.state;
  n1.hears('n2', vote(currentTerm));
  n1.hears('n2', refusal(currentTerm - 1));
  n1.hears('n3', vote(currentTerm));
  checkLeadsExactlyWith(n1, 3, 5);
};

const answersToAFollower: ElectionScenario = (testNodes) => {
  const n1 = testNodes.candidate(names(3), { term: 3 });
  const old = n1.state.currentTerm;
  n1.hears('n2', heartbeatRefused(old + 1));
  n1.hears('n2', vote(old));
  n1.hears('n3', vote(old));
  const isUnchanged = n1.state.role.kind === 'follower' && n1.state.currentTerm === old + 1;
  check(isUnchanged, 'late-votes-counted', { ...standing(n1.state), old });
};

/** No node is a candidate in this newer term, so the reply cannot be a vote. It only shows the newer term. */
const aGrantFromANewerTerm: ElectionScenario = (testNodes) => {
  const n1 = testNodes.candidate(names(3), { term: 3 });
  const newer = n1.state.currentTerm + 2;
  n1.hears('n2', vote(newer));
  const hasStepped = n1.state.role.kind === 'follower' && n1.state.currentTerm === newer;
  check(hasStepped, 'not-follower', { ...standing(n1.state), newer });
};

const onlyOnce: ElectionScenario = (testNodes) => {
  const n1 = testNodes.leader(names(5), { term: 3 });
  const { currentTerm } = n1.state;
  for (const peer of ['n4', 'n5', 'n2', 'n3', 'n3']) {
    n1.hears(peer, vote(currentTerm));
    const messages = ofKind('AppendEntries', n1.sent).length + ofKind('RequestVote', n1.sent).length;
    check(messages === 0, 'won-again', { node: 'n1', messages });
  }
  n1.hears('n4', refusal(currentTerm));
  stillLeads(n1, currentTerm, 'late-replies');
};

const aLeaderKeepsItsVote: ElectionScenario = (testNodes) => {
  const n1 = testNodes.candidate(names(3), { term: 3 });
  const { currentTerm } = n1.state;
  const wasSaved = n1.disk.currentTerm === currentTerm && n1.disk.votedFor === 'n1';
  makeLeader(n1);
  checkVoteRefused(n1, requestVote(currentTerm, 'n3'));
  stillLeads(n1, currentTerm, 'vote-request');
  // The milestone `stand-for-election` reports a vote that was never saved.
  if (!wasSaved || n1.disk.votedFor === 'n1') return;
  n1.crashes();
  checkVoteRefused(n1, requestVote(currentTerm, 'n3'));
};

/** Two candidates run in one process. Each must count only its own votes, so the code must not keep them in global variables. */
const twoNodesTogether: ElectionScenario = (testNodes) => {
  const n1 = testNodes.candidate(['n1', 'n2', 'n3', 'n4', 'n5']);
  const n5 = testNodes.candidate(['n5', 'n1', 'n2', 'n3', 'n4']);
  n1.hears('n2', vote(n1.state.currentTerm));
  n5.hears('n4', vote(n5.state.currentTerm));
  checkLeadsExactlyWith(n1, 2, 5);
  checkLeadsExactlyWith(n5, 2, 5);
};

/** A node may accept the PreVotes of several candidates, so its reply is not a vote. */
const latePreVotes: ElectionScenario = (testNodes) => {
  const n1 = testNodes.candidate(names(5), { term: 3 });
  for (const term of [3, n1.state.currentTerm])
    for (const peer of n1.peers) {
      n1.hears(peer, preVoteReply(term, true));
      checkLeadsExactlyWith(n1, 1, 5);
    }
};

/** The nodes that elected n1 can fail, so n1 must also ask the others. Skipping them only once costs just one timeout. */
const asksEveryPeerAgain: ElectionScenario = (testNodes) => {
  const n1 = testNodes.leader(names(3), { term: 3 });
  n1.hears('n2', heartbeatRefused(n1.state.currentTerm + 1));
  // The milestones `newer-term` and `election-timer` report these mistakes.
  if (isLeader(n1) || !n1.timers.has('election')) return;
  makeCandidate(n1);
  makeCandidate(n1);
  asksEveryPeer(n1);
};
