/** Grades a seeded sample of each table of points again. The workflow of a release grades all lines. */

import { Random } from '@weekend/simulator';
import { builtInStages } from '@weekend/workshop/stages';
import { afterAll, describe, expect, test } from 'vitest';
import { gradeLine, readPoints } from './points.ts';
import { Pool } from './pool.ts';

const sampleSize = 3;
const pool = new Pool(1);
afterAll(() => pool.end());

describe.each(builtInStages)('points.txt of $name', (stage) => {
  // Other tests grade each variant.
  const mutants = [...readPoints(stage)].filter(([file]) => file.startsWith('mutants/'));
  const random = new Random(1, stage.name);
  const sample = Array.from({ length: sampleSize }, () => mutants.splice(random.below(mutants.length), 1)).flat();

  test.each(sample)('agrees with the suite about %s', async (file, line) => {
    expect(await gradeLine(stage, pool, file)).toBe(line);
  });
});
