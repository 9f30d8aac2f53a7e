/** Tests each suite with a sample of the mutants that are generated from its reference. The sample is always the same. */

import { builtInStages } from '@weekend/workshop/stages';
import { afterAll, expect, test } from 'vitest';
import { runGeneratedMutants } from './generated-mutants.ts';
import { Pool } from './pool.ts';

/** This test runs one in 96 generated mutants. `npm run mutants -- --machine` runs all of them. */
const oneOf = 96;
const pool = new Pool(1);
afterAll(() => pool.end());

test.for(builtInStages)(
  'survivors.json of $name explains each mutant that passes',
  { timeout: 600_000 },
  async (stage) => {
    const { unexplained, stale } = await runGeneratedMutants(stage, pool, oneOf);
    expect({ unexplained, stale }).toEqual({ unexplained: [], stale: [] });
  },
);
