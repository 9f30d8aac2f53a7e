import { createGrade } from '@weekend/runner/grade/grade-submission';
import { describeLoadError } from '@weekend/runner/isolation/problem-text';
import { type RunEnd, RunRecord } from '@weekend/runner/isolation/run-record';
import { findMissingExport } from '@weekend/runner/isolation/validate-stage';
import { election, submission } from '@weekend/workshop/testing/submissions';
import { expect, test } from 'vitest';
import { describeBriefly } from './failures.ts';
import { gradeLine } from './format-result.ts';

const refusal = (message = ''): RunEnd => ({ kind: 'refused', message, frames: [] });

test.for([
  ['is empty or exports nothing', 'exports nothing', refusal(findMissingExport({}, 'election', []))],
  ['does not load', 'does not load', refusal(findMissingExport({ other: {} }, 'election', []))],
  ['does not load', 'does not load', refusal(describeLoadError('exports-nothing', 'exports-nothing'))],
  ['grading did not finish', 'does not finish', { kind: 'out-of-time', frames: [] }],
] as const)('the line of a file without results says "%s", and its cell "%s"', ([line, cell, ending]) => {
  const run = { ...new RunRecord().toRun('', ending), milestones: election.milestones };
  const request = { stage: election, file: submission('') };
  const grade = createGrade(request, { kind: 'compiles' }, run, { timeMs: 6000, heapMb: 512 }, 1);
  expect(gradeLine({ stage: 'election', kind: 'graded', seed: 1, grade })).toBe(`0 of 100, ${line}`);
  expect(describeBriefly(grade)).toEqual([cell]);
});
