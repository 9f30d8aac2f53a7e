/** Decides whether a save leads away from a passed step. */
import { describeResults } from '@weekend/workshop/progress/describe';
import { stateOfStep } from '@weekend/workshop/step-position';
import type { StageCard, TaskStep, WireGrade } from '../../../server/http-types.ts';

export interface Snapshot {
  card: StageCard;
  /** Missing after a reload, which keeps only the states in `card`. */
  grade: WireGrade | undefined;
}

/** Returns the step to show instead of `shown`, if `shown` had passed and the save has changed the result of another step. */
export function findChangedStep(
  steps: readonly TaskStep[],
  shown: TaskStep,
  before: Snapshot,
  { card, grade }: Snapshot,
): TaskStep | undefined {
  if (!grade || stateOfStep(before.card, shown) !== 'passed') return undefined;
  const { position, failed, isMistake } = describeResults(card, steps, { results: grade.milestones, grade });
  const failing = steps.find(({ milestones }) => isMistake && milestones.includes(failed?.id ?? ''));
  const hasChanged = (step: TaskStep): boolean =>
    stateOfStep(before.card, step) !== stateOfStep(card, step) ||
    (before.grade ? summarize(before.grade, step) !== summarize(grade, step) : step === failing);
  const changed = steps.filter((step) => hasChanged(step) && !position?.ahead.includes(step.milestones[0] ?? ''));
  const [first] = changed;
  const isNewPass = first && stateOfStep(card, first) === 'passed' && !grade.problem;
  const target = !isNewPass && failing && changed.includes(failing) ? failing : first;
  return target === shown ? undefined : target;
}

/** Leaves out the values of a mistake, because a measured time differs in each grade. */
function summarize({ milestones }: WireGrade, step: TaskStep): string {
  const results = milestones.filter(({ id }) => step.milestones.includes(id));
  return JSON.stringify(
    results.map(({ failure, part }) => [failure?.kind, failure?.mistake?.id, failure?.handler, part]),
  );
}
