/** Tests that a reply to an outdated round gives a note only if it can do harm. */
import { defaultRandomOptions, runMilestoneSafely } from '@weekend/grading/milestones';
import { loadSuite } from '@weekend/grading/suites';
import { expect, test } from 'vitest';

test.for([
  ['replies-to-older-terms', [{ id: 'outdated-round-confirmed', values: {} }]],
  ['rounds-differ-in-each-term', undefined],
  ['reads-through-the-log', undefined],
] as const)('%s passes with the notes %j', async ([name, notes]) => {
  const { kvStore } = await import(`./variants/${name}.ts`);
  const { milestones } = await loadSuite('kv-store');
  const milestone = milestones.find(({ id }) => id === 'default-reads') ?? expect.fail('The milestone is missing');
  expect(await runMilestoneSafely(milestone, kvStore, defaultRandomOptions)).toEqual({ kind: 'passed', notes });
});
