/**
 * §5.2, Figure 3: tests that no term has two leaders under random faults, and that there is a leader after the faults.
 */

import type { Election, Raft } from '@weekend/raft';
import { Random, randomPlan } from '@weekend/simulator';
import { trySeeds } from '../../../seeds.ts';
import type { MilestoneTest } from '../../../suite.ts';
import { names } from '../../raft/messages.ts';
import { roughNetwork, sorts } from '../../raft/random-runs.ts';
import { tryWholeNodes } from '../../raft/whole-node.ts';
import { Cluster } from '../cluster.ts';
import { byLogs, oneTerm } from '../every-order.ts';
import { randomLogs } from '../node.ts';

export const randomFaults: MilestoneTest<Election> = (stage, randomOptions) =>
  oneTerm(stage) ??
  byLogs(stage) ??
  trySeeds<Raft>({ ...randomOptions, seeds: Math.ceil(randomOptions.seeds * 0.7) }, (seed, simulate) => {
    const random = new Random(seed, 'storm');
    const nodes = names(random.pick([3, 4, 5]));
    const plan = randomPlan({ seed, nodes, until: lull, every: 250, mostDown: nodes.length, sorts });
    // Uses different logs in half of the runs, because some mistakes only show with them.
    const saved = seed % 2 === 0 ? randomLogs(nodes, random) : {};
    const cluster = new Cluster(stage, { seed, simulate, nodes, plan, saved, network: roughNetwork(random, latest) });
    return cluster.run(() => {
      cluster.passes(lull + latest);
      cluster.stays(5);
    }, 3);
  }) ??
  tryWholeNodes('election', stage, randomOptions);

/** The time at which all faults end, in milliseconds. */
const lull = 4000;

/** The longest delay of a message in milliseconds. */
const latest = 1000;
