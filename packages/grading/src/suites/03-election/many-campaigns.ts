/**
 * Lets one node run many elections in clusters of different sizes. Replies arrive in random order, repeatedly or late. The node
 * must lead exactly when a majority has voted for it in the current term.
 */

import type { Address } from '@weekend/protocol';
import type { Message, Term } from '@weekend/raft';
import { Random } from '@weekend/simulator';
import type { RandomScenario } from '../../scenario.ts';
import type { RandomOptions } from '../../suite.ts';
import { heartbeatRefused, names, refusal, requestVote, vote } from '../raft/messages.ts';
import { randomScenarios } from '../raft/random-runs.ts';
import { checkLeadsExactlyWith, isLeader, makeCandidate, type Node, type TestNodes } from './test-nodes.ts';

const largestCluster = 11;
const runs = { label: 'many campaigns, event', seedsPerRun: 3, events: 60 };

export const manyCampaigns = (options: RandomOptions): RandomScenario<TestNodes>[] =>
  randomScenarios(options, runs, (testNodes, randoms, run) => {
    const size = new Random(run.seed, 'cluster size').between(2, largestCluster);
    const node = testNodes.follower(names(size), { term: 3 });
    const campaign: Campaign = { term: 0, granted: new Set(), refused: new Set() };
    for (const random of randoms) someEvent(node, campaign, random);
  });

/** The replies to the node's last vote request. In one term, each node always gives the same reply. */
interface Campaign {
  term: Term;
  granted: Set<Address>;
  refused: Set<Address>;
}

function someEvent(node: Node, campaign: Campaign, random: Random): void {
  const { currentTerm } = node.state;
  const isRunning = campaign.term === currentTerm;
  const kind = random.below(14);
  const peer = random.pick(node.peers);
  if (kind === 0) node.hears(peer, heartbeatRefused(currentTerm + random.between(1, 2)));
  else if (kind === 1) node.hears(peer, lateMessage(peer, currentTerm - random.between(1, 2), random));
  else if (isRunning && kind > 2) replies(node, campaign, peer, random);
  else if (!isLeader(node) && node.timers.has('election')) {
    makeCandidate(node);
    Object.assign(campaign, { term: node.state.currentTerm, granted: new Set(), refused: new Set() });
  }
  const votes = campaign.term === node.state.currentTerm ? 1 + campaign.granted.size : 0;
  checkLeadsExactlyWith(node, votes, node.peers.length + 1);
}

const lateMessage = (from: Address, term: Term, random: Random): Message =>
  random.pick([vote(term), refusal(term), requestVote(term, from)]);

function replies(node: Node, { term, granted, refused }: Campaign, peer: Address, random: Random): void {
  const grants = granted.has(peer) || (!refused.has(peer) && random.happens(term % 2 === 0 ? 0.8 : 0.5));
  (grants ? granted : refused).add(peer);
  node.hears(peer, grants ? vote(term) : refusal(term));
}
