/** §2, §5.3: tests that the same commands in the same order give the same data on every node. */

import type { KeyValue, RequestId, Write } from '@weekend/raft';
import { Random } from '@weekend/simulator';
import type { MilestoneTest, RandomOptions } from '../../../suite.ts';
import { names } from '../../raft/messages.ts';
import { anyLog } from '../any-log.ts';
import { check } from '../check.ts';
import { findDataDifference } from '../client-invariants.ts';
import { noSession, put, remove, removeTree } from '../client-requests.ts';
import { type Cluster, type KvScenario, runScenarios } from '../cluster.ts';
import { runFollowerScenarios } from '../follower.ts';
import { forWrites } from '../node.ts';

export const sameStateMachine: MilestoneTest<KeyValue> = (stage, randomOptions) =>
  runScenarios(stage, forWrites, atRandom(randomOptions)) ??
  runFollowerScenarios(stage, forWrites, anyLog(randomOptions, { sessions: true, trees: true, sleeps: true }));

/** Creates one scenario for every twenty seeds. */
const atRandom = ({ seed, seeds }: RandomOptions): KvScenario[] =>
  Array.from({ length: Math.ceil(seeds / 20) }, (_, i) => ({
    seed: seed + i,
    nodes: names(3),
    clocks: { n1: 0.8, n2: 1, n3: 1.3 },
    act: (cluster) => severalReigns(cluster, new Random(seed + i, 'one machine')),
  }));

/** Each node is the leader for a while, sleeps, later crashes, and rebuilds its state machine from the log. */
function severalReigns(cluster: Cluster, random: Random): void {
  for (const [leader, absent] of [
    ['n1', 'n3'],
    ['n2', 'n1'],
    ['n3', 'n2'],
  ] as const) {
    cluster.elects(leader);
    for (let i = 0; i < 5; i++) cluster.ask(leader, someWrite(random), someone(random));
    cluster.passes(30);
    cluster.sleeps(leader);
    cluster.sim.crash(absent);
    for (let i = 0; i < 5; i++) {
      cluster.ask(leader, someWrite(random), someone(random));
      cluster.passes(random.below(20));
    }
    cluster.restarts(absent);
    // The last entry changes nothing, so it cannot remove a difference between the nodes.
    cluster.ask(leader, remove('gone'));
    cluster.passes(150);
    agree(cluster);
  }
}

function agree(cluster: Cluster): void {
  const states = () => cluster.sim.nodes.map((node) => cluster.state(node));
  const caughtUp = cluster.within(500, () => new Set(states().map(({ lastApplied }) => lastApplied)).size === 1);
  check(caughtUp, 'applied-unequally', { ms: 500 });
  const difference = findDataDifference(states());
  if (difference) throw difference;
}

const keys = ['a', 'a/b', 'a/c', 'b', '10', '9'];

function someWrite(random: Random): Write {
  const key = random.pick(keys);
  switch (random.below(6)) {
    case 0:
      return remove(key);
    case 1:
      return put(key, `v${random.below(100)}`, { cas: random.below(8) });
    case 2:
      return removeTree('a/');
    default:
      return put(key, `v${random.below(100)}`, { flags: random.below(5) });
  }
}

/** Returns a random id for a client's request. It may be the id of an earlier request. */
const someone = (random: Random): RequestId =>
  random.happens(0.6) ? noSession : { session: random.pick(['s1', 's2', '3']), seq: random.between(1, 6) };
