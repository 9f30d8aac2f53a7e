/** Tests that a right half of a step is no mistake, and that a wrong second half is one. */
import { readFileSync } from 'node:fs';
import { gradeSubmission } from '@weekend/runner/grade/grade-submission';
import { findNextPart } from '@weekend/workshop/main-path';
import { checkpointFile, findStage } from '@weekend/workshop/stages';
import { readTask } from '@weekend/workshop/task';
import { submission } from '@weekend/workshop/testing/submissions';
import { workspacePaths } from '@weekend/workshop/workspace/workspace-paths';
import { expect, test } from 'vitest';
import { partLines, positionInTask } from './step-progress.ts';

const commit = /state\.commitIndex = .*/;
const unwritten = 'onElected() { notWritten("onElected"); },';

test.for([
  ['04', 3, commit, '', false, /first part of this step has passed\. Next: `commitIndex`/],
  ['04', 3, commit, 'state.commitIndex = 0;', true, /first part of this step has passed\.$/],
  ['05', 4, /onElected\(.*?\n {2}\},/s, unwritten, false, /written one part.*`onElected`/],
  ['05', 4, /if \(ask\.mode !== .*?\n {6}\}|const reader = .*?\}\);/gs, '', false, /written one part.*reads/],
] as const)('stage %s, step %i, with %s replaced by "%s"', async ([number, step, part, replacement, isBegun, line]) => {
  const stage = findStage(number, 'test');
  const text = readFileSync(checkpointFile(stage, step), 'utf8').replace(part, replacement);
  const start = { steps: readTask(stage).steps, step, text, latest: text };
  const file = submission(text, 'a.ts');
  const grade = await gradeSubmission({ stage, file, start, randomOptions: { seeds: 1 }, lines: false });
  const position = positionInTask(stage, grade.milestones, start.steps[step - 1]?.milestones[0], grade);
  expect(position).toMatchObject({ step: { number: step }, isBegun });
  expect(partLines(position).join(' ')).toMatch(line);
});

test('the comments and messages of a stub are no part of a step', () => {
  const nextPart = (number: string, id: string, failure: string) => {
    const stage = findStage(number, 'test');
    return findNextPart(stage, id, workspacePaths.originalStub(stage), failure);
  };
  expect(nextPart('04', 'follower-commits', 'wrong-commit-index')).toBe('commitIndex');
  expect(nextPart('05', 'new-leader-reads', 'not-written')).toBeUndefined();
});
