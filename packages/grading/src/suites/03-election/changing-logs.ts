/**
 * Sends vote requests from random candidates to a voter whose log changes between the requests. Each request has a new term, so
 * that only the logs decide (§5.4.1).
 */

import type { Address } from '@weekend/protocol';
import type { Random } from '@weekend/simulator';
import type { RandomScenario } from '../../scenario.ts';
import type { RandomOptions } from '../../suite.ts';
import { endOf, heartbeat, heartbeatRefused, isUpToDate, type LogEnd, names, requestVote } from '../raft/messages.ts';
import { randomScenarios } from '../raft/random-runs.ts';
import { logOf } from './node.ts';
import type { Node, TestNodes } from './test-nodes.ts';
import { checkVoteGranted, checkVoteRefused } from './vote-checks.ts';

export const changingLogs = (options: RandomOptions): RandomScenario<TestNodes>[] =>
  randomScenarios(options, { label: 'changing logs, event', seedsPerRun: 10, events: 40 }, (testNodes, randoms) => {
    const voter = testNodes.follower(names(4), { term: 3, log: [1, 3] });
    const ends: Record<Address, LogEnd> = {};
    for (const random of randoms) someEvent(voter, ends, random);
  });

/** `ends`: the last entry of each candidate at its last request. */
function someEvent(voter: Node, ends: Record<Address, LogEnd>, random: Random): void {
  const peer = random.pick(voter.peers);
  if (random.happens(0.3)) receivesEntries(voter, peer, random);
  const own = endOf(voter.state.log);
  let end = random.happens(0.5) ? (ends[peer] ?? own) : near(own, random);
  // Leader Completeness: a log that is at least as up to date contains all committed entries.
  if (isUpToDate(end, own)) end = { ...end, lastLogIndex: Math.max(end.lastLogIndex, voter.state.commitIndex) };
  ends[peer] = end;
  const request = requestVote(voter.state.currentTerm + 1, peer, end);
  if (isUpToDate(end, own)) checkVoteGranted(voter, request);
  else checkVoteRefused(voter, request);
}

/** A new leader replaces the end of the log and commits a part of it. Later, the voter learns that this leader's term is over. */
function receivesEntries(voter: Node, leader: Address, random: Random): void {
  const { state } = voter;
  const term = state.currentTerm + 1;
  voter.hears(leader, heartbeat(term, leader));
  const kept = Math.max(state.commitIndex, state.log.length - random.below(3));
  state.log.splice(kept, state.log.length, ...logOf(Array.from({ length: random.between(1, 2) }, () => term)));
  state.commitIndex = random.between(state.commitIndex, kept);
  voter.hears(leader, heartbeatRefused(term + 1));
}

const near = ({ lastLogIndex, lastLogTerm }: LogEnd, random: Random): LogEnd => ({
  lastLogIndex: Math.max(1, lastLogIndex + random.between(-2, 2)),
  lastLogTerm: Math.max(1, lastLogTerm + random.between(-1, 1)),
});
