/** Tests that the start screen says how to hand in only if the course has a deadline. */
import { loadCourse } from '@weekend/workshop/marks/course';
import { submission } from '@weekend/workshop/testing/submissions';
import { nextStepOf, readStageStatuses } from '@weekend/workshop/workspace/stage-progress';
import { expect, test } from 'vitest';
import { RecordedStudent } from '../../testing/recorded-student.ts';
import { formatStatus } from './screen.ts';

test.for([
  ['deadline: 2026-12-01\ntimezone: UTC', true],
  ['scale: 20', false],
] as const)('with the rules %j, the screen has the line: %s', async ([rules, hasLine]) => {
  const course = await loadCourse(submission(`stages: 3\n${rules}`, 'course.yaml'));
  const all = readStageStatuses(new RecordedStudent().at);
  const screen = formatStatus(all, nextStepOf(all, { course }), undefined, { course });
  expect(/Hand in exercises.*grade --submission FILE/s.test(screen)).toBe(hasLine);
});
