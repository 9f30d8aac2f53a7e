/** §5.2, §5.6: tests that a cluster with a connected majority soon has a leader, and keeps it as long as nothing fails. */

import type { Address } from '@weekend/protocol';
import type { Election, Raft } from '@weekend/raft';
import { type Network, Random, reliableNetwork } from '@weekend/simulator';
import { trySeeds } from '../../../seeds.ts';
import type { MilestoneTest } from '../../../suite.ts';
import { names } from '../../raft/messages.ts';
import { Cluster } from '../cluster.ts';
import { randomLogs } from '../node.ts';

export const electsAndStays: MilestoneTest<Election> = (stage, randomOptions) =>
  trySeeds<Raft>({ ...randomOptions, seeds: Math.ceil(randomOptions.seeds * 0.7) }, (seed, simulate) => {
    const day = days[seed % days.length] as Day;
    const random = new Random(seed, 'day');
    const nodes = names(random.pick(day.sizes));
    const saved = day.logs ? randomLogs(nodes, random) : {};
    const cluster = new Cluster(stage, { seed, simulate, nodes, network: day.network ?? reliableNetwork, saved });
    return cluster.run(() => day.act(cluster, random), Math.min(...day.sizes));
  });

/** A scenario that can happen in a data centre, for clusters of these sizes. */
interface Day {
  sizes: readonly number[];
  network?: Network;
  /** Whether the nodes start with different logs. */
  logs?: boolean;
  act(cluster: Cluster, random: Random): void;
}

const nothingHappens: Day = { sizes: [1, 2, 3, 4, 5], act: (cluster) => cluster.stays(100) };

/** The largest possible minority of the nodes is stopped. */
const minorityDown: Day = {
  sizes: [3, 4, 5, 7],
  act(cluster, random) {
    const { nodes } = cluster.sim;
    const down = random.shuffled(nodes).slice(0, minority(nodes));
    for (const node of down) cluster.sim.crash(node);
    cluster.stays(20);
  },
};

/** The leader stops, and later returns as a follower without disturbing the new leader. */
const leaderDown: Day = {
  sizes: [3, 4, 5],
  act(cluster) {
    const { me } = cluster.settles();
    cluster.sim.crash(me);
    cluster.stays(10);
    cluster.sim.restart(me);
    cluster.stays(10);
  },
};

/** §5.2: all nodes become candidates at the same moment and no one wins. Only random timeouts can break the tie. */
const splitVote: Day = {
  sizes: [2, 3, 4, 5, 6],
  network: { delay: { min: 5, max: 5 } },
  act(cluster) {
    for (const node of cluster.sim.nodes) cluster.sim.fire(node, 'election');
    cluster.stays(10);
  },
};

const leaderCutOff: Day = {
  sizes: [3, 4, 5],
  act(cluster, random) {
    const { me } = cluster.settles();
    const others = cluster.sim.nodes.filter((node) => node !== me);
    cluster.sim.partition([[me, ...random.shuffled(others).slice(0, minority(cluster.sim.nodes) - 1)]]);
    healsAfter(cluster, 10);
  },
};

const followerCutOff: Day = {
  sizes: [2, 3, 5],
  act(cluster, random) {
    const { me } = cluster.settles();
    const alone = random.pick(cluster.sim.nodes.filter((node) => node !== me));
    cluster.sim.partition([[alone]]);
    healsAfter(cluster, 10);
  },
};

/** One node can receive but not send, or send but not receive. */
const oneWay: Day = {
  sizes: [3, 5],
  act(cluster, random) {
    cluster.settles();
    const node = random.pick(cluster.sim.nodes);
    const deaf = random.happens(0.5);
    for (const other of cluster.sim.nodes.filter((each) => each !== node))
      if (deaf) cluster.sim.cut(other, node);
      else cluster.sim.cut(node, other);
    healsAfter(cluster, 5);
  },
};

/** §5.4.1: some nodes cannot win because of their logs. One of the others must win. */
const logsDiffer: Day = { sizes: [3, 4, 5], logs: true, act: (cluster) => cluster.stays(10) };

const days: readonly Day[] = [
  nothingHappens,
  minorityDown,
  leaderDown,
  splitVote,
  leaderCutOff,
  followerCutOff,
  oneWay,
  logsDiffer,
];

function healsAfter(cluster: Cluster, timeouts: number): void {
  cluster.passesTimeouts(timeouts);
  cluster.sim.heal();
  cluster.stays(10);
}

const minority = (nodes: readonly Address[]): number => Math.floor((nodes.length - 1) / 2);
