/**
 * Tests Consul's `default` reads: after a majority has confirmed a leader, it can reply alone for a limited time, its
 * lease.
 */
import type { Millis } from '@weekend/protocol';
import { electionTimeout, type KeyValue, type Message } from '@weekend/raft';
import type { MilestoneTest } from '../../../suite.ts';
import { check } from '../check.ts';
import { get, put } from '../client-requests.ts';
import { type Cluster, type KvScenario, kvScenario, runScenarios } from '../cluster.ts';
import { noteOutdatedRounds } from '../further/outdated-rounds.ts';
import { forReads } from '../node.ts';
import { describe } from '../sent-requests.ts';
import { growsFromOneNode } from './changing-members.ts';
import { followerBehind, withoutMajority } from './confirmed-reads.ts';
import { lateRepliesCome, replaced } from './replaced-leader.ts';

export const defaultReads: MilestoneTest<KeyValue> = (stage, ...options) =>
  runScenarios(stage, { ...forReads, tested: ['default'] }, [
    ...[1, 2, 3, 5].map(isAnswered),
    leaseEnds,
    neverHadOne,
    ...[true, false].map((isInTime) => countsFromTheQuestion('ConfirmLeaderReply', isInTime)),
    countsFromTheQuestion('AppendEntriesReply', true),
    followerBehind('default'),
    deposed,
    ...[5, 2, 4].map((size) => withoutMajority(size, 'default')),
    growsFromOneNode('default'),
  ]) ?? noteOutdatedRounds(stage, ...options);

const isAnswered = (size: number): KvScenario =>
  kvScenario(size, (cluster) => {
    for (const value of ['a', 'b', 'c']) {
      cluster.puts('n1', put('x', value));
      cluster.reads(cluster.ask('n1', get('x', 'default')), value);
      cluster.passes(90);
      cluster.reads(cluster.ask('n1', get('x', 'default')), value);
    }
  });

/** A disconnected leader can use its lease only for a limited time, however many rounds and reads there are. */
const leaseEnds = kvScenario(3, (cluster) => {
  confirmed(cluster);
  for (let round = 0; round < 3; round++) cluster.reads(cluster.ask('n1', get('x', 'consistent')), 'old');
  const cutOffAt = cluster.sim.clock('n1');
  replaced(cluster, ['n1'], () => false);
  while (cluster.sim.clock('n1') < cutOffAt + electionTimeout.min + 2) {
    cluster.ask('n1', get('x', 'default'));
    cluster.passes(30);
  }
  isNotStale(cluster, cutOffAt);
});

/** The leader receives its first read two seconds after it was disconnected, so it has no lease. */
const neverHadOne = kvScenario(5, (cluster) => {
  cluster.startsWithOldValue();
  const cutOffAt = cluster.sim.clock('n1');
  replaced(cluster, ['n1'], () => false);
  cluster.passes(2000);
  isNotStale(cluster, cutOffAt);
});

/**
 * The lease starts when the leader sends its request, not when the replies arrive. A late reply does not prove that there
 * is still no other leader. Neither does a later read, or the late commit of a new leader's first entry.
 * `isInTime`: whether the replies arrive before the end of the lease.
 */
const countsFromTheQuestion = (late: Message['kind'], isInTime: boolean): KvScenario =>
  kvScenario(3, (cluster) => {
    cluster.startsWithOldValue();
    if (late === 'AppendEntriesReply') cluster.restartsLeader();
    cluster.delays(late);
    const askedAt = cluster.sim.clock('n1');
    cluster.ask('n1', get('x', 'default'));
    cluster.passes(5);
    replaced(cluster, ['n1']);
    cluster.passes(Math.max(0, askedAt + 100 - cluster.sim.clock('n1')));
    cluster.ask('n1', get('x', 'default'));
    for (const packet of cluster.sim.packets)
      if (isInTime && packet.to === 'n1' && packet.message.kind === late) cluster.sim.deliver(packet);
    cluster.passes(Math.max(0, askedAt + 5 + electionTimeout.min + 2 - cluster.sim.clock('n1')));
    isNotStale(cluster, askedAt + 5);
  });

/** The node knows that it is no longer the leader, so its lease has ended. */
const deposed = kvScenario(3, (cluster) => {
  confirmed(cluster);
  cluster.elects('n2');
  cluster.disconnects('n1');
  cluster.puts('n2', put('x', 'new'));
  const request = cluster.ask('n1', get('x', 'default'));
  cluster.passes(10);
  cluster.isFresh(request, 'new');
});

/** Makes n1 the leader and lets it answer a default read. */
export function confirmed(cluster: Cluster): void {
  cluster.startsWithOldValue();
  cluster.reads(cluster.ask('n1', get('x', 'default')), 'old');
}

/**
 * Checks that n1 no longer returns the old value. No majority has confirmed n1 since `since`, a time on the clock of
 * n1.
 */
function isNotStale(cluster: Cluster, since: Millis): void {
  const request = cluster.ask('n1', get('x', 'default'));
  const ago = Math.round(cluster.sim.clock('n1') - since);
  lateRepliesCome(cluster);
  cluster.passes(95);
  const isOld = request.answers.some((answer) => answer.kind === 'read' && answer.pairs[0]?.value !== 'new');
  check(!isOld, 'lease-too-long', { ...describe(request), ms: ago, most: electionTimeout.min });
}
