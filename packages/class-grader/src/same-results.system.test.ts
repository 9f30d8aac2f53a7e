/** Tests with a sample that `grade` and `class grade` agree. `testing/same-results-main.ts` compares all files. */
import { dirname } from 'node:path';
import { findMutants, type Mutant } from '@weekend/grading/mutants';
import { findStage, referenceFile } from '@weekend/workshop/stages';
import { submission } from '@weekend/workshop/testing/submissions';
import { expect, test } from 'vitest';
import { asyncStages } from '../testing/async-attacks.ts';
import { gradeTwice } from '../testing/same-results.ts';
import { stagesWithUnusualValues, withUnusualValues } from '../testing/unusual-values.ts';

test.for(stagesWithUnusualValues)('%s with class instances passes with both graders', async (name) => {
  const stage = findStage(name, 'test');
  const milestone = { 'secret-sharing': 'split-and-combine', scheduling: 'one-pass' }[name];
  const { atHome, inClass } = await gradeTwice(stage, submission(withUnusualValues(stage)), { milestone, seeds: 5 });
  expect(inClass).toEqual(atHome);
  expect(new Set(Object.values(inClass))).toEqual(new Set([true]));
});

test('a variant that imports other files and leaves an iterator early passes with both graders', async () => {
  const stage = findStage('log-store', 'test');
  const milestone = 'damaged-middle';
  const results = await gradeTwice(stage, `${dirname(referenceFile(stage))}/variants/reads-by-get.ts`, { milestone });
  expect(results).toEqual({ atHome: { [milestone]: true }, inClass: { [milestone]: true } });
});

test.for(asyncStages)('a mutant of $name fails with both graders', async (stage) => {
  const { file, milestone } = findMutants(dirname(referenceFile(stage)))[0] as Mutant;
  expect(await gradeTwice(stage, file, { milestone })).toEqual({
    atHome: { [milestone]: false },
    inClass: { [milestone]: false },
  });
});
