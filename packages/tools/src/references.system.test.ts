/** Grades each reference solution as a student's file is graded: with the real command, its limits and all seeds. */
import { stages } from '@weekend/workshop/stages';
import { expect, test } from 'vitest';
import { gradeReference } from '../testing/run-weekend.ts';

test.each(stages)('the reference of $name gets 100 points', (stage) => {
  expect(gradeReference(stage)).toBe(100);
});
