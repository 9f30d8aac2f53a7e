/** Tests that power failures lose no acknowledged write and that each known mistake is found. */
import { fullLineup } from '@weekend/workshop/testing/submissions';
import { expect, test } from 'vitest';
import { loadStages } from './load-stages.ts';
import { mistakes, withMistake } from './mistakes.ts';
import { simulatePowerFailures } from './power-failures.ts';

const stages = await loadStages(fullLineup);

test.each([1, 2, 3, 4])('seed %i: 10 power failures lose no acknowledged write', async (seed) => {
  const { acknowledged, problems } = await simulatePowerFailures({ stages, seed, failures: 10 });
  expect(problems).toEqual([]);
  expect(acknowledged).toBeGreaterThan(20);
});

test.each(Object.entries(mistakes))('finds that %s', async (_, mistake) => {
  const problems: string[] = [];
  // Uses only odd seeds: their clusters have a single voter, which reveals each mistake sooner.
  for (let seed = 1; seed < 100 && problems.length === 0; seed += 2)
    problems.push(
      ...(await simulatePowerFailures({ stages, seed, failures: 10, change: withMistake(mistake) })).problems,
    );
  expect(problems[0]).toMatch(/is lost|but n\d applied/);
});
