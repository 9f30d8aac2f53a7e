/**
 * Figure 3: tests that the logs stay consistent under random faults, and that all entries reach every node afterwards.
 */

import { type Address, findDifference } from '@weekend/protocol';
import { lastIndex, type Raft, type Replication } from '@weekend/raft';
import { Random, randomPlan } from '@weekend/simulator';
import { trySeeds } from '../../../seeds.ts';
import type { MilestoneTest } from '../../../suite.ts';
import { statesUp } from '../../raft/cluster.ts';
import { roughNetwork, sorts } from '../../raft/random-runs.ts';
import { tryWholeNodes } from '../../raft/whole-node.ts';
import { failure } from '../check.ts';
import { Cluster } from '../cluster.ts';
import { formatLog } from '../entries.ts';

export const randomFaults: MilestoneTest<Replication> = (stage, randomOptions) =>
  trySeeds<Raft>({ ...randomOptions, seeds: Math.ceil(randomOptions.seeds * 0.6) }, (seed, simulate) => {
    const random = new Random(seed, 'storm');
    const nodes = names(random.pick([1, 2, 3, 3, 4, 5, 5]), random);
    const plan = randomPlan({ seed, nodes, until: lull, every: 200, longest: 600, mostDown: nodes.length, sorts });
    const network = roughNetwork(random, latest);
    const cluster = new Cluster(stage, { seed, simulate, nodes, plan, network }, neighbours(nodes, seed));
    return cluster.run(() => throughTheStorm(cluster, random));
  }) ?? tryWholeNodes('replication', checkNewEntries(stage), randomOptions);

/** Checks that `onCommand` appends each command unchanged, also while clients wait. An earlier entry cannot confirm a later read (§8). */
const checkNewEntries = (stage: Replication): Replication => ({
  ...stage,
  onCommand(state, command, world) {
    const end = lastIndex(state.log);
    const returned = stage.onCommand(state, command, world);
    if (typeof returned !== 'number') return returned;
    const [node, entry] = [state.me, state.log[returned - 1]];
    if (returned <= end || !entry)
      throw failure('command-not-appended', {
        node,
        term: state.currentTerm,
        end,
        returned,
        log: formatLog(state.log),
      });
    const path = findDifference(entry.command, command, 'command');
    if (path) throw failure('appended-command-differs', { node, index: returned, path });
    return returned;
  },
});

/** The time at which all faults end, in milliseconds. */
const lull = 1200;

/** The longest delay of a message in milliseconds. */
const latest = 400;

function throughTheStorm(cluster: Cluster, random: Random): void {
  const { sim } = cluster;
  for (let asked = 0; sim.now < lull; asked++) {
    cluster.passes(random.between(1, 150));
    // All nodes that consider themselves leader get a command, and sometimes another node does.
    for (const { me, role } of statesUp(sim))
      if (role.kind === 'leader' || random.happens(0.2)) cluster.ask(me, `${asked} at ${me}`);
  }
  cluster.passes(latest);
  const leader = cluster.settles();
  cluster.ask(leader.me, 'the last');
  // A leader may send its entries one by one, and go back one by one.
  cluster.agreesWithin(3 * lastIndex(leader.log) + 40);
}

/** Returns the names of the nodes. Some runs use names that are sorted differently as text and as numbers. */
function names(size: number, random: Random): Address[] {
  const pool = random.happens(0.3) ? ['n0', 'n10', 'n9', 'n1', 'n2'] : ['n1', 'n2', 'n3', 'n4', 'n5'];
  return pool.slice(0, size);
}

/**
 * Returns the nodes that run the reference solution. In half of the runs, all nodes run the student's code. In the others, only one
 * node or about half of the nodes do.
 */
function neighbours(nodes: readonly Address[], seed: number): readonly Address[] {
  return [[], [], nodes.slice(1), nodes.slice(0, Math.floor(nodes.length / 2))][seed % 4] as readonly Address[];
}
