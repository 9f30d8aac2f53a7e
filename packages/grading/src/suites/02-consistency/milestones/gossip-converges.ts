/**
 * Tests eventual consistency (Demers et al., 1987): replicas with the same writes have the same values, and no client waits.
 */
import { convergent } from '@weekend/checkers';
import { type Consistency, type Eventual, gossipInterval } from '@weekend/consistency';
import type { MilestoneTest } from '../../../suite.ts';
import { checkConsistency, checkReplicasAgree } from '../check-history.ts';
import { eventual } from '../kinds.ts';
import { randomWalk } from '../random-walk.ts';
import { type Cluster, client } from '../replica-cluster.ts';
import {
  deletedBeforeItArrives,
  type Handler,
  laterWriteWins,
  olderWriteArrivesLast,
  runScenarios,
  three,
  two,
  withReplicas,
} from '../scenarios.ts';

const needed: readonly Handler[] = ['newest', 'onEventualGet', 'onEventualPut', 'onGossipTimer', 'onGossip'];

export const gossipConverges: MilestoneTest<Consistency> = (stage, randomOptions) =>
  runScenarios(stage, eventual, needed, [
    reachesAll,
    laterWriteWins(becomesQuiet),
    sameMillisecond,
    overwritesAtOnce('n1', 'n2'),
    overwritesAtOnce('n2', 'n1'),
    firstMessagesLost,
    throughTheMiddle,
    olderArrivesLater,
    deletionArrivesFirst,
    deletedBeforeItArrives(becomesQuiet),
    deletedThroughTheMiddle,
    deletedLongAgo,
    olderWriteArrivesLast((cluster, from) => gossips(cluster, [from, 'n3'])),
    manyKeys,
    withoutMessages,
    {
      randomOptions: { ...randomOptions, seeds: Math.ceil(randomOptions.seeds / 3) },
      setting: (random) => ({ nodes: random.pick([two, three]), ahead: { n1: random.below(3) * 500 } }),
      act(cluster, random) {
        randomWalk(cluster, random, { steps: 50, clients: 4, keys, moves: true, loses: true, deletes: true });
        becomesQuiet(cluster);
        checkReplicasAgree(cluster, keys);
        const last = cluster.pendingRequest.length - keys.length * cluster.sim.nodes.length;
        const quietFrom = cluster.pendingRequest[last]?.call ?? 0;
        checkConsistency(cluster.history(), (history, model) => convergent(history, model, quietFrom));
      },
    },
  ]);

const keys = ['x', 'y'];

/**
 * The number of gossip rounds in a test. In this many rounds, a replica that contacts one random neighbour per round
 * contacts all of its neighbours, except once in ten million runs.
 */
const rounds = 24;

/** Runs many gossip rounds in which all messages arrive. */
function becomesQuiet(cluster: Cluster<Eventual>): void {
  for (let round = 0; round < rounds; round++) {
    cluster.flows();
    cluster.passes(gossipInterval);
  }
  cluster.flows();
}

/** Runs many rounds in which only these links work. */
function gossips(cluster: Cluster<Eventual>, ...links: readonly (readonly [string, string])[]): void {
  for (let round = 0; round < rounds; round++) {
    cluster.passes(gossipInterval);
    cluster.flows(({ from, to }) => links.some(([a, b]) => a === from && b === to));
    cluster.loses();
  }
}

const reachesAll = withReplicas<Eventual>(three, (cluster) => {
  cluster.put('n2', 'x', 'a');
  becomesQuiet(cluster);
  for (const node of three) cluster.reads(node, 'x', 'a', 'all-arrived');
});

/** Both replicas write in the same millisecond, and then receive the version of the other. */
const sameMillisecond = withReplicas<Eventual>(two, (cluster) => {
  cluster.put('n1', 'x', 'a');
  cluster.put('n2', 'x', 'b');
  gossips(cluster, ['n1', 'n2'], ['n2', 'n1']);
  checkReplicasAgree(cluster, ['x']);
});

/** The clock of the second writer shows exactly the time of the version that it overwrites. */
const overwritesAtOnce = (first: string, second: string) =>
  withReplicas<Eventual>({ nodes: two, ahead: { [first]: 50 * gossipInterval } }, (cluster) => {
    cluster.put(first, 'x', 'a');
    becomesQuiet(cluster);
    cluster.passes(50 * gossipInterval - cluster.sim.now);
    cluster.put(second, 'x', 'b');
    becomesQuiet(cluster);
    for (const node of two) cluster.reads(node, 'x', 'b', 'writer-knew-a');
  });

/** Gossip is repeated, so lost messages do not matter. */
const firstMessagesLost = withReplicas<Eventual>(two, (cluster) => {
  cluster.put('n1', 'x', 'a');
  cluster.loses();
  for (let round = 0; round < 5; round++) {
    cluster.passes(gossipInterval);
    cluster.loses();
  }
  becomesQuiet(cluster);
  cluster.reads('n2', 'x', 'a', 'gossip-repeats');
});

/**
 * Each replica can only reach its neighbours in a line, so n1 and n4 need both replicas between them. A replica may contact one
 * random replica per round, so this takes more rounds than usual.
 */
const throughTheMiddle = withReplicas<Eventual>(['n1', 'n2', 'n3', 'n4'], (cluster) => {
  cluster.put('n1', 'x', 'a');
  cluster.put('n4', 'y', 'b');
  const next = cluster.sim.nodes.slice(1).map((node, index) => [`${cluster.sim.nodes[index]}`, node] as const);
  const links = [...next, ...next.map(([a, b]) => [b, a] as const)];
  for (const _hop of next) gossips(cluster, ...links);
  for (const node of cluster.sim.nodes) {
    cluster.reads(node, 'x', 'a', 'passed-on');
    cluster.reads(node, 'y', 'b', 'passed-on');
  }
});

/** The deletion of a key arrives at a replica that never had it, and the deleted value arrives later. */
const deletionArrivesFirst = withReplicas<Eventual>(two, (cluster) => {
  cluster.put('n1', 'x', 'a');
  cluster.passes(gossipInterval);
  const old = cluster.onTheirWay;
  cluster.put('n1', 'x', null);
  cluster.passes(gossipInterval);
  cluster.delivers(cluster.onTheirWay.filter((each) => !old.includes(each)));
  cluster.delivers(old);
  cluster.reads('n2', 'x', null, 'deletion-newer');
});

const olderArrivesLater = withReplicas<Eventual>(two, (cluster) => {
  cluster.put('n1', 'x', 'a');
  cluster.passes(gossipInterval);
  const old = cluster.onTheirWay;
  cluster.put('n1', 'x', 'b');
  cluster.passes(gossipInterval);
  for (const packet of cluster.onTheirWay.filter((each) => !old.includes(each))) cluster.deliver(packet);
  cluster.flows();
  cluster.reads('n2', 'x', 'b', 'older-version');
});

const deletedThroughTheMiddle = withReplicas<Eventual>(three, (cluster) => {
  cluster.put('n3', 'x', 'a');
  becomesQuiet(cluster);
  cluster.put('n1', 'x', null);
  gossips(cluster, ['n1', 'n2'], ['n2', 'n3']);
  cluster.reads('n3', 'x', null, 'passed-on');
});

/** n2 receives nothing for a month, and still has a value that was deleted in the meantime. */
const deletedLongAgo = withReplicas<Eventual>(two, (cluster) => {
  cluster.put('n1', 'x', 'a');
  becomesQuiet(cluster);
  cluster.put('n1', 'x', null);
  for (let round = 0; round < 20; round++) {
    if (round === 10) cluster.sleeps();
    cluster.passes(gossipInterval);
    cluster.loses();
  }
  becomesQuiet(cluster);
  for (const node of two) cluster.reads(node, 'x', null, 'deletion-newer');
  cluster.put('n2', 'x', 'b');
  becomesQuiet(cluster);
  for (const node of two) cluster.reads(node, 'x', 'b', 'written-last');
});

/** One replica has written many keys. All of them must reach the other replica, not only the first or the latest ones. */
const manyKeys = withReplicas<Eventual>(two, (cluster) => {
  const written = Array.from({ length: 40 }, (_, i) => `k${i + 1}`);
  for (const key of written) cluster.put('n1', key, 'a');
  becomesQuiet(cluster);
  for (const key of written) cluster.reads('n2', key, 'a', 'all-arrived');
});

/** No message arrives, and no client waits. So a client that changes to another replica does not see its own write. */
const withoutMessages = withReplicas<Eventual>(two, (cluster) => {
  const moving = client('c1');
  cluster.answered(cluster.put('n1', 'x', 'a', moving), 'accepts-writes');
  cluster.reads('n2', 'x', null, 'not-received', moving);
});
