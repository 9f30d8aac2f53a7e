/** Tests when a stage's line has a tick. */

import { mainPathMilestones } from '@weekend/workshop/main-path';
import { defaultCourse } from '@weekend/workshop/marks/counted';
import { keepResult } from '@weekend/workshop/student/standing';
import { createTestWorkspace } from '@weekend/workshop/testing/test-workspace';
import { readStageStatuses, type StageStatus } from '@weekend/workshop/workspace/stage-progress';
import { expect, test } from 'vitest';
import { stageLine } from './screen.ts';

const mainPathCourse = defaultCourse(undefined, true);
const allPointsCourse = defaultCourse(undefined, false);

function passedIn01(part: 'nothing' | 'the main path' | 'everything'): StageStatus {
  const status = readStageStatuses(createTestWorkspace())[0] as StageStatus;
  const ids = { nothing: [], 'the main path': mainPathMilestones(status.stage), everything: undefined }[part];
  const milestones = status.milestones.map((each) =>
    !ids || ids.some((id) => id === each.id) ? { ...each, state: 'passed' as const } : each,
  );
  return { ...status, milestones, graded: true, passed: part === 'everything' };
}

test.for([
  ['nothing', 'no course', false, undefined],
  ['the main path', 'no course', true, undefined],
  ['the main path', 'a course of main paths', true, mainPathCourse],
  ['the main path', 'a course of all points', false, allPointsCourse],
  ['everything', 'a course of all points', true, allPointsCourse],
] as const)('with %s passed in %s, the tick is %s', ([part, , hasTick, course]) => {
  expect(stageLine(passedIn01(part), false, course).includes('✔')).toBe(hasTick);
});

test.for(['the main path', 'everything'] as const)('a skipped stage has no tick, although %s has passed', (part) => {
  expect(stageLine({ ...passedIn01(part), caughtUp: true }, false, undefined)).not.toContain('✔');
});

test('a stage whose results belong to earlier files has no tick', () => {
  const status = passedIn01('everything');
  expect(stageLine({ ...status, milestones: status.milestones.map(keepResult) }, false, undefined)).not.toContain('✔');
});
