/** Sends random vote requests from several candidates to one voter. The voter may give only one vote per term. */

import type { Address } from '@weekend/protocol';
import type { Term } from '@weekend/raft';
import type { Random } from '@weekend/simulator';
import type { RandomScenario } from '../../scenario.ts';
import type { RandomOptions } from '../../suite.ts';
import { heartbeat, heartbeatRefused, names, requestVote, vote } from '../raft/messages.ts';
import { randomScenarios } from '../raft/random-runs.ts';
import { check } from './check.ts';
import { makeCandidate, type Node, type TestNodes } from './test-nodes.ts';
import { checkFullGrant, checkFullRefusal } from './vote-checks.ts';

/** `crashes`: the voter may crash between any two events. */
export const manyElections = (options: RandomOptions, { crashes = false } = {}): RandomScenario<TestNodes>[] =>
  randomScenarios(options, { label: 'many elections, event', seedsPerRun: 5, events: 60 }, (testNodes, randoms) => {
    const voter = testNodes.follower(names(5), { term: 3 });
    const votes: Votes = {};
    for (const random of randoms) someEvent(voter, votes, random, crashes);
  });

function someEvent(voter: Node, votes: Votes, random: Random, crashes: boolean): void {
  const { currentTerm } = voter.state;
  if (random.happens(0.1)) voter.sleeps();
  const kind = random.below(crashes ? 13 : 8);
  if (kind >= 11) voter.crashes();
  else if (kind === 10) leadsForAWhile(voter, votes, random);
  else if (kind >= 8) followsForAWhile(voter, votes, random);
  else if (kind === 7) standsForItself(voter, votes);
  else if (kind === 6) voter.hears('n2', heartbeatRefused(currentTerm + random.below(2)));
  else isAsked(voter, currentTerm + random.pick([-1, 0, 0, 0, 1, 2]), random.pick(voter.peers), votes);
}

/** The candidate that the voter chose in each term, according to its replies. */
type Votes = Record<Term, Address>;

function standsForItself(voter: Node, votes: Votes): void {
  makeCandidate(voter);
  const { me, state } = voter;
  const { [state.currentTerm]: votedCandidate = me } = votes;
  check(votedCandidate === me, 'second-vote', { node: me, term: state.currentTerm, first: votedCandidate, second: me });
  votes[state.currentTerm] = me;
}

/** The voter wins an election, if the code for it is written, and then sees a newer term. */
function leadsForAWhile(voter: Node, votes: Votes, random: Random): void {
  standsForItself(voter, votes);
  const { currentTerm } = voter.state;
  for (const peer of voter.peers) voter.hears(peer, vote(currentTerm));
  seesNewerTerm(voter, random);
}

/** The voter follows the candidate that it voted for, or the leader of a newer term, and then sees a newer term. */
function followsForAWhile(voter: Node, votes: Votes, random: Random): void {
  const { currentTerm } = voter.state;
  const { [currentTerm]: votedCandidate = voter.me } = votes;
  const isElected = votedCandidate !== voter.me;
  const leader = isElected ? votedCandidate : random.pick(voter.peers);
  voter.hears(leader, heartbeat(isElected ? currentTerm : currentTerm + 1, leader));
  seesNewerTerm(voter, random);
}

const seesNewerTerm = (voter: Node, random: Random): void =>
  voter.hears(random.pick(voter.peers), heartbeatRefused(voter.state.currentTerm + 1));

function isAsked(voter: Node, term: Term, candidate: Address, votes: Votes): void {
  const votedCandidate = votes[term];
  const free = votedCandidate === undefined || votedCandidate === candidate;
  if (!free || term < voter.state.currentTerm) checkFullRefusal(voter, requestVote(term, candidate));
  else {
    checkFullGrant(voter, requestVote(term, candidate));
    votes[term] = candidate;
  }
}
