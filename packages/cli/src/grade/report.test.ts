/** Tests the sentence below a grade with full points. */
import { expect, test } from 'vitest';
import { passedSummary } from './report.ts';

test('the summary does not count an open optional milestone as passed', () => {
  expect(passedSummary([{ passed: true }, { passed: true }])).toBe('All milestones passed.');
  expect(passedSummary([{ passed: true }, { passed: false }])).toBe('All required milestones passed.');
});
