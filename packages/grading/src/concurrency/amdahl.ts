/** Tests Amdahl's law: the part of a job that cannot be divided limits the speed-up, however many workers there are. */

import type { Concurrency } from '@weekend/concurrency';
import { Random } from '@weekend/simulator';
import type { MilestoneTest } from '../suite.ts';
import { check } from './check.ts';
import { type CoroutineTest, runScenario } from './coroutine-test.ts';
import { shown } from './lists.ts';

export const amdahl: MilestoneTest<Concurrency> = (stage, randomOptions, environment) =>
  runScenario(environment, async (scenario) => {
    for (const [share, workers, speedUp] of table) checkSpeedUp(scenario, stage, share, workers, speedUp);
    const random = new Random(randomOptions.seed, 'amdahl');
    for (let i = 0; i < randomOptions.seeds; i++) {
      const [share, workers] = [random.between(0, 1000) / 1000, random.between(1, 1000)];
      checkSpeedUp(scenario, stage, share, workers, 1 / (1 - share + share / workers));
    }
  });

const table: [parallelShare: number, workers: number, speedUp: number][] = [
  [0.5, 2, 1.333],
  [0.9, 10, 5.263],
  [0.95, 8, 5.926],
  [0.95, 20, 10.256],
  [0.95, 1e12, 20],
  [0.95, 1, 1],
  [0, 64, 1],
  [1, 64, 64],
];

function checkSpeedUp(
  scenario: CoroutineTest,
  stage: Concurrency,
  share: number,
  workers: number,
  speedUp: number,
): void {
  const result = scenario.call(() => stage.speedUp(share, workers));
  const values = { call: `speedUp(${share}, ${workers})`, found: shown(result), expected: speedUp.toFixed(3) };
  check(typeof result === 'number' && Math.abs(result - speedUp) <= 0.0006 * speedUp, 'wrong-result', values);
}
