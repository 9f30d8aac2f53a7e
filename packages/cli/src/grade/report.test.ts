/** Tests the sentence below a grade with full points, and the report of a stopped grade. */
import { stripVTControlCharacters } from 'node:util';
import { createGrade } from '@weekend/runner/grade/grade-submission';
import { defaultLimits } from '@weekend/runner/isolation/limits/time-limits';
import type { Run } from '@weekend/runner/isolation/run';
import { findStage, referenceFile } from '@weekend/workshop/stages';
import { expect, test } from 'vitest';
import { formatGrade } from './report.ts';
import { passedSummary } from './verdict-lines.ts';

test('the summary does not count an open optional milestone as passed', () => {
  expect(passedSummary([{ passed: true }, { passed: true }])).toBe('All milestones passed.');
  expect(passedSummary([{ passed: true }, { passed: false }])).toBe('All required milestones passed.');
});

test('an earlier mistake is shown in full, and a later endless loop in one line', () => {
  const stage = findStage('election', 'test');
  const file = referenceFile(stage);
  const run: Run = {
    milestones: stage.milestones,
    randomOptions: { seed: 1, seeds: 1 },
    proofs: [{ id: 'newer-term', outcome: { kind: 'broken', broken: { message: 'Wrong term.', story: [] } }, ms: 0 }],
    proving: 'majority',
    ending: { kind: 'out-of-time', frames: [] },
    printed: '',
  };
  const grade = createGrade({ stage, file }, { kind: 'compiles' }, run, defaultLimits, 0);
  const report = stripVTControlCharacters(formatGrade(grade, stage, file));
  expect(report).toContain('✘ Wrong term.');
  expect(report).toContain('✘ majority: A handler does not return');
});
