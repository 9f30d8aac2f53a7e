/** Tests which changes of the rules make a new calculation. */
import { expect, test } from 'vitest';
import { describeDifferences } from './calculation.ts';

test('the deadline that release 0.24.0 has stored makes no difference, but the late rule does', () => {
  const stored = { deadline: '2026-12-01 (UTC)', late: '10 % / 50 %' };
  expect(describeDifferences(stored, { late: '10 % / 50 %' })).toEqual([]);
  expect(describeDifferences(stored, { late: '' })).toEqual([expect.stringContaining('late is "–"')]);
});
