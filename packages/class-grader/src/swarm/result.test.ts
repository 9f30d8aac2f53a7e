/** Tests that a result is read completely from a container's log, or not at all if a part of it is missing. */
import { expect, test } from 'vitest';
import { packMilestone, packResult, unpackMilestone, unpackResult } from './result.ts';

const run = { milestones: Array.from({ length: 20_000 }, (_, i) => ({ kind: 'deliver', at: i, term: i % 7 })) };

test('a long result comes out as it went in, and is much shorter meanwhile', () => {
  const printed = packResult(run);
  expect(printed.length).toBeLessThan(JSON.stringify(run).length / 4);
  expect(JSON.parse(unpackResult(`something else\n${printed}\n`) ?? '')).toEqual(run);
});

test('a log names the running milestone until the result follows', () => {
  const printed = packMilestone('newer-term') + packMilestone('majority');
  expect([unpackMilestone(printed), unpackResult(printed)]).toEqual(['majority', undefined]);
  expect(unpackMilestone(`${printed}${packResult(run)}\n`)).toBeUndefined();
});

test('a result whose beginning or end is lost is none', () => {
  const printed = packResult(run);
  expect(unpackResult(printed.slice(100))).toBeUndefined();
  expect(unpackResult(printed.slice(0, -100))).toBeUndefined();
  expect(unpackResult('')).toBeUndefined();
});
