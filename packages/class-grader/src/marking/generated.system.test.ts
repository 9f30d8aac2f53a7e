/** Tests the gradebook with generated terms. `testing/generated-terms-main.ts` checks more of them. */

import { test } from 'vitest';
import { checkTerms } from '../../testing/generated/property.ts';

test('after each run of a term, each student has the true grade or a listed blank', { timeout: 600_000 }, () =>
  checkTerms({ numRuns: 60, seed: 1 }),
);
