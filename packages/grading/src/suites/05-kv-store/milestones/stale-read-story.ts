/**
 * Tests a stale read: the leader is disconnected, another one is elected and writes, and a client reads from the old leader. While
 * the old leader's lease is valid by its own clock, a default read may return an old value. A consistent read may not.
 */

import type { Address } from '@weekend/protocol';
import { electionTimeout, type KeyValue } from '@weekend/raft';
import { Random } from '@weekend/simulator';
import type { MilestoneTest, RandomOptions } from '../../../suite.ts';
import { names } from '../../raft/messages.ts';
import { check } from '../check.ts';
import { get, put } from '../client-requests.ts';
import { type Cluster, type KvScenario, runScenarios } from '../cluster.ts';
import { forReads } from '../node.ts';
import { describe } from '../sent-requests.ts';
import { confirmed } from './default-reads.ts';

export const staleReadStory: MilestoneTest<KeyValue> = (stage, randomOptions) =>
  runScenarios(stage, { ...forReads, tested: ['default'] }, [slowLeaseholder, ...atRandom(randomOptions)]);

/**
 * The leader's clock runs at a third of the normal speed. When its lease of 150 ms ends, 450 ms have passed for the others,
 * and they have elected a new leader. A lease is only safe if all clocks run at about the same speed.
 */
const slowLeaseholder: KvScenario = {
  nodes: names(3),
  clocks: { n1: 1 / 3 },
  act(cluster) {
    confirmed(cluster);
    const cutOffAt = cluster.sim.clock('n1');
    cluster.disconnects('n1');
    cluster.passes(electionTimeout.max);
    isReplaced(cluster, ['n3', 'n2']);
    for (let i = 0; i < 8; i++) {
      readsBoth(cluster, cutOffAt);
      cluster.passes(40);
    }
    itGoesOn(cluster);
  },
};

const atRandom = ({ seed, seeds }: RandomOptions): KvScenario[] =>
  Array.from({ length: Math.ceil(seeds / 10) }, (_, i) => {
    const random = new Random(seed + i, 'stale reads');
    const nodes = names(random.pick([3, 4, 5]));
    const clocks = Object.fromEntries(nodes.map((node) => [node, random.between(80, 120) / 100]));
    // Uses a new random generator each time, because a failed scenario runs again to record its trace.
    const act = (cluster: Cluster) => twoLeaders(cluster, new Random(seed + i, 'two leaders'));
    return { seed: seed + i, nodes, clocks, act };
  });

function twoLeaders(cluster: Cluster, random: Random): void {
  confirmed(cluster);
  cluster.passes(random.below(200));
  cluster.ask('n1', get('x', 'default'));
  cluster.passes(random.below(8));
  const cutOffAt = cluster.sim.clock('n1');
  const fewest = Math.floor((cluster.sim.nodes.length - 1) / 2);
  const few = cluster.sim.nodes.slice(0, random.between(1, fewest));
  cluster.disconnects(...few);
  cluster.passes(random.below(100));
  isReplaced(cluster, cluster.sim.nodes.slice(few.length).reverse());
  for (let i = 0; i < 4; i++) {
    readsBoth(cluster, cutOffAt);
    cluster.passes(random.below(100));
  }
  itGoesOn(cluster);
}

/** Waits until one of the other nodes is the new leader and has written an entry. */
function isReplaced(cluster: Cluster, others: readonly Address[]): void {
  const next = cluster.electsOneOf(others);
  cluster.puts(next, put('x', 'new'));
  cluster.reads(cluster.ask(next, get('x', 'consistent')), 'new');
}

function readsBoth(cluster: Cluster, cutOffAt: number): void {
  if (!cluster.leads('n1')) return;
  const [consistent, byDefault] = [cluster.ask('n1', get('x', 'consistent')), cluster.ask('n1', get('x', 'default'))];
  const askedAt = cluster.sim.clock('n1');
  cluster.passes(10);
  cluster.isFresh(consistent, 'new');
  const [answer] = byDefault.answers;
  const isOld = answer?.kind === 'read' && answer.pairs[0]?.value !== 'new';
  const ms = Math.round(askedAt - cutOffAt);
  const isInLease = askedAt <= cutOffAt + electionTimeout.min;
  check(!isOld || isInLease, 'lease-too-long', { ...describe(byDefault), ms, most: electionTimeout.min });
}

/** Reconnects the old leader, and checks that all requests are answered. */
function itGoesOn(cluster: Cluster): void {
  const [last] = cluster.sim.nodes.slice(-1) as [string];
  cluster.resetNetwork();
  cluster.within(500, () => !cluster.leads('n1'));
  const leader = cluster.sim.nodes.find((node) => cluster.leads(node)) ?? last;
  cluster.reads(cluster.ask(leader, get('x', 'consistent')), 'new');
  if (leader !== 'n1') cluster.refusesOrReads(cluster.ask('n1', get('x', 'consistent')), 'new');
}
