/** Runs nodes with clients under random faults of the network, clocks and machines. */

import type { KeyValue } from '@weekend/raft';
import { type Network, Random, randomPlan } from '@weekend/simulator';
import { CheckFailed } from '../../check.ts';
import { trySeeds } from '../../seeds.ts';
import type { RandomOptions, RuleViolation } from '../../suite.ts';
import { KvSimulation, type NodeFactory, type Setting } from '../05-kv-store/kv-simulation.ts';
import type { KvShape } from '../05-kv-store/simulated-client.ts';
import { names } from './messages.ts';
import { sorts } from './random-runs.ts';

/** `stage`: the stage that all nodes run, or a function that creates each node. */
export const tryHistories = (
  stage: KeyValue | NodeFactory,
  randomOptions: RandomOptions,
  { skipsBusyRuns = false, startsWithoutSession = false } = {},
): RuleViolation | undefined =>
  trySeeds<KvShape>(randomOptions, (seed, simulate) => {
    const simulation = new KvSimulation(stage, { ...randomSetting(seed, [3, 3, 5], startsWithoutSession), simulate });
    function act(): void {
      simulation.passes(lull + 100);
      simulation.ends();
    }
    return simulation.run(skipsBusyRuns ? unlessBusy(act) : act);
  });

/** `sizes`: the numbers of nodes to choose from. */
export function randomSetting(
  seed: number,
  sizes: readonly number[],
  startsWithoutSession: boolean,
): Omit<Setting, 'simulate'> {
  const random = new Random(seed, 'town');
  const nodes = random.pick(sizes);

  const plan = randomPlan({ seed, nodes: names(nodes), until: lull, every: 200, longest: 600, sorts });
  const clientOptions = { keys: ['x', 'y'], closing: lull, thinks: 40, startsWithoutSession };
  const network = { ...rough(random), ...(startsWithoutSession && { duplication: 0 }) };
  return { seed, nodes, clients: 3, network, plan, clientOptions };
}

/** Lets a run with too many messages end without a failure. A safe leader may send many under this load. */
export const unlessBusy = (act: () => void) => (): void => {
  try {
    act();
  } catch (error) {
    if (!(error instanceof CheckFailed && error.mistake?.id === 'too-many-steps')) throw error;
  }
};

/** The time at which all faults end, in milliseconds. */
export const lull = 1000;

const rough = (random: Random): Network => ({
  delay: { min: 1, max: random.between(2, 15) },
  loss: random.between(0, 5) / 100,
  duplication: random.between(0, 20) / 100,
  late: { share: random.between(0, 5) / 100, delay: { min: 50, max: 600 } },
});
