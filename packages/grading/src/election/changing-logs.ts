/**
 * Sends vote requests from random candidates to a voter whose log changes between the requests. Each request has a new term, so
 * that only the logs decide (§5.4.1).
 */
import type { Address } from '@weekend/protocol';
import { lastIndex, lastTerm } from '@weekend/raft';
import { Random } from '@weekend/simulator';
import { heartbeat, heartbeatRefused, isUpToDate, type LogEnd, requestVote } from '../raft/messages.ts';
import type { RandomScenario } from '../scenario.ts';
import type { RandomOptions } from '../suite.ts';
import { logOf, names } from './node.ts';
import type { Node, TestNodes } from './test-nodes.ts';
import { checkVoteGranted, checkVoteRefused } from './vote-checks.ts';

const eventsPerRun = 40;

/** Creates one scenario for every ten seeds. */
export const changingLogs = ({ seed, seeds }: RandomOptions): RandomScenario<TestNodes>[] =>
  Array.from({ length: Math.ceil(seeds / 10) }, (_, i) => ({
    seed: seed + i,
    events: eventsPerRun,
    act(testNodes, events) {
      const voter = testNodes.follower(names(4), { term: 3, log: [1, 3] });
      const ends: Record<Address, LogEnd> = {};
      for (const event of events) someEvent(voter, ends, new Random(seed + i, `changing logs, event ${event}`));
    },
  }));

/** `ends`: the last entry of each candidate at its last request. */
function someEvent(voter: Node, ends: Record<Address, LogEnd>, random: Random): void {
  const peer = random.pick(voter.peers);
  if (random.happens(0.3)) receivesEntries(voter, peer, random);
  const own = { lastLogIndex: lastIndex(voter.state.log), lastLogTerm: lastTerm(voter.state.log) };
  const end = random.happens(0.5) ? (ends[peer] ?? own) : near(own, random);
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
