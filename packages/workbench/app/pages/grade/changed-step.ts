/** Decides whether a save leads away from a passed step. */
import { describeResults, listChangedResults } from '@weekend/workshop/progress/describe';
import { restoreResults } from '@weekend/workshop/progress/restore-results';
import { findPosition, lastKnownStateOfStep } from '@weekend/workshop/step-position';
import type { StageCard, TaskStep, WireGrade } from '../../../server/http-types.ts';

export interface GradedCard {
  card: StageCard;
  /** Missing after a reload, which keeps only the states in `card`. */
  grade: WireGrade | undefined;
}

/** Returns the step to show instead of `shown`, if `shown` had passed and the save has changed the result of another step. */
export function findChangedStep(
  steps: readonly TaskStep[],
  shown: TaskStep,
  before: GradedCard,
  { card, grade }: GradedCard,
): TaskStep | undefined {
  if (!grade || lastKnownStateOfStep(before.card, shown) !== 'passed') return undefined;
  // A step whose code broke an earlier step has not shown its success yet.
  const earlier = findPosition(card, steps, before.grade?.milestones ?? restoreResults(card, before.card.milestones));
  if (earlier?.brokenStep && earlier.step === shown) return undefined;
  const { position, failed, isMistake } = describeResults(card, steps, { results: grade.milestones, grade });
  const failing = steps.find(({ milestones }) => isMistake && milestones.includes(failed?.id ?? ''));
  const ids = before.grade
    ? listChangedResults(before.grade.milestones, grade.milestones)
    : (failing?.milestones ?? []);
  const hasChanged = (step: TaskStep): boolean =>
    lastKnownStateOfStep(before.card, step) !== lastKnownStateOfStep(card, step) ||
    step.milestones.some((id) => ids.includes(id));
  const changed = steps.filter((step) => hasChanged(step) && !position?.ahead.includes(step.milestones[0] ?? ''));
  const [first = ids.length > 0 ? position?.step : undefined] = changed;
  const isNewPass = first && lastKnownStateOfStep(card, first) === 'passed' && !grade.problem;
  const target = !isNewPass && failing && changed.includes(failing) ? failing : first;
  return target === shown ? undefined : target;
}
