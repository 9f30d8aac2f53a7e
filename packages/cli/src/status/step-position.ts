/** Places the results of a grade among the steps of the task, for `grade` and `watch`. */
import { chooseFailure, isWritten, type Result } from '@weekend/workshop/grade';
import { isGoingFurther } from '@weekend/workshop/main-path';
import type { Stage } from '@weekend/workshop/stages';
import { type Step, stepOf } from '@weekend/workshop/steps';
import { readTask } from '@weekend/workshop/task';

export interface StepPosition {
  /** The step of the first failure. */
  step: Step;
  /** Whether the student needs its text: the code is not written yet, or the student has just reached this step. */
  isNew: boolean;
  /** The milestones of later steps that are expected to fail: all while a function is unwritten, then those that go further. */
  ahead: readonly string[];
}

/** `before` is the milestone on which the student worked before this grade. */
export function findPosition(stage: Stage, results: readonly Result[], before?: string): StepPosition | undefined {
  const failed = chooseFailure(stage, results);
  const task = readTask(stage);
  const step = failed && failed.failure?.kind !== 'problem' && stepOf(task, failed.id);
  if (!step) return undefined;
  const isUnfinished = results.some((each) => !isWritten(each) && !isGoingFurther(stage, each.id));
  const later = task.steps.slice(step.number).flatMap(({ milestones }) => milestones);
  return {
    step,
    isNew: !isWritten(failed) || step.number > (stepOf(task, before ?? failed.id) ?? step).number,
    ahead: later.filter((id) => isUnfinished || (isGoingFurther(stage, id) && !isGoingFurther(stage, failed.id))),
  };
}
