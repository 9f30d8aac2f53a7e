/** Decides whether an exercise passes. Its `test` script and Vitest both use this rule. */
import type { Grade, Result } from '@weekend/workshop/grade';
import { passesMainPath } from '@weekend/workshop/main-path';
import { type Course, courseStages } from '@weekend/workshop/marks/course';
import { describeInTask } from '@weekend/workshop/progress/in-task';
import { isPartlyWritten } from '@weekend/workshop/progress/step-state';
import { findStage } from '@weekend/workshop/stages';
import { hasRequiredPoints } from '../grade/ending.ts';

/** Returns the result that fails the exercise, if any. A step that goes further counts only if it is begun, or if the course counts it. */
export function findTestFailure(grade: Grade, course: Course | undefined): Result | undefined {
  const stage = findStage(grade.stage, 'grade');
  const verdict = describeInTask(stage, { results: grade.milestones, grade });
  const isMainPathOpen = !passesMainPath(stage, grade.milestones);
  const isFurtherStepBegun = verdict.goesFurther && (verdict.showsReport || isPartlyWritten(verdict.state));
  const needsMorePoints =
    course !== undefined && courseStages(course).includes(stage) && !hasRequiredPoints(grade, course);
  return verdict.isMistake || isMainPathOpen || isFurtherStepBegun || needsMorePoints ? verdict.failed : undefined;
}
