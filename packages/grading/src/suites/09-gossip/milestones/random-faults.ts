/** Tests random runs with loss, delay, crashes, pauses and partitions. Afterwards, all members must agree again. */
import type { Membership } from '@weekend/gossip';
import { type Network, Random, randomPlan } from '@weekend/simulator';
import type { MilestoneTest } from '../../../suite.ts';
import { Cluster, runClusters } from '../cluster.ts';
import { names } from '../test-members.ts';

export const randomFaults: MilestoneTest<Membership> = (stage, randomOptions) =>
  runClusters({ ...randomOptions, seeds: Math.ceil(randomOptions.seeds / 8) }, (seed, simulate) => {
    const random = new Random(seed, 'faults');
    const nodes = names(random.pick([3, 5, 7]));
    const isSplit = seed % 3 === 0;
    const plan = isSplit ? [] : randomPlan({ seed, nodes, until: faultsEnd, every: 2_000, longest: 12_000 });
    const cluster = new Cluster(stage, { seed, simulate, names: nodes, plan, network: lossy(random) });
    const act = () => {
      cluster.passes(5_000);
      // The partition lasts long enough for each side to consider the other one dead.
      if (isSplit) cluster.sim.partition([nodes.slice(0, Math.floor(nodes.length / 2))]);
      cluster.passes(faultsEnd);
      cluster.sim.heal();
      cluster.allAlive(untilAllAgree);
      const crashed = random.pick(nodes);
      cluster.sim.crash(crashed);
      cluster.agreeOn(crashed, 'dead', untilAllAgree);
    };
    return [cluster, act];
  });

const faultsEnd = 40_000;

/**
 * The time limit in milliseconds. Members that consider each other dead find each other again by push/pull, which each member does
 * every 30 s with a random member.
 */
const untilAllAgree = 400_000;

const lossy = (random: Random): Network => ({
  delay: { min: 1, max: random.between(2, 60) },
  loss: random.between(0, 5) / 100,
  duplication: random.between(0, 10) / 100,
});
