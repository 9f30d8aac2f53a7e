/** Creates random scenarios, and the random faults of stages 03 and 04. */
import type { Millis } from '@weekend/protocol';
import { allFaultKinds, type Network, Random } from '@weekend/simulator';
import type { RandomScenario } from '../../scenario.ts';
import type { RandomOptions } from '../../suite.ts';

/**
 * Creates one scenario for every `seedsPerRun` seeds. `act` receives a random generator for each event, which depends on
 * `label`, and the scenario's seed, its position in the list and the numbers of its events.
 */
export const randomScenarios = <On>(
  { seed: first, seeds }: RandomOptions,
  { label, seedsPerRun, events }: { label: string; seedsPerRun: number; events: number },
  act: (on: On, randoms: Random[], run: { seed: number; position: number; numbers: readonly number[] }) => void,
): RandomScenario<On>[] =>
  Array.from({ length: Math.ceil(seeds / seedsPerRun) }, (_, position) => ({
    seed: first + position,
    events,
    act(on, numbers) {
      const randoms = numbers.map((number) => new Random(first + position, `${label} ${number}`));
      act(on, randoms, { seed: first + position, position, numbers });
    },
  }));

/** The kinds of faults in a plan. The network stays as `roughNetwork` has drawn it. */
export const sorts = allFaultKinds.filter((sort) => sort !== 'network');

/** `latest`: the longest delay of a message. A delayed message can arrive in a later term, or after the last fault. */
export const roughNetwork = (random: Random, latest: Millis): Network => ({
  delay: { min: 1, max: random.between(2, 40) },
  loss: random.between(0, 10) / 100,
  duplication: random.between(0, 20) / 100,
  late: { share: random.between(0, 10) / 100, delay: { min: 100, max: latest } },
});
