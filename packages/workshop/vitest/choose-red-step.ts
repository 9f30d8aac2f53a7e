/** Decides which test of `graded.test.ts` shows the failure of a grade. */
import type { StepReport } from './api.d.ts';

/** Returns the number of that step. `all`: the steps that have a test. `selected`: those that `-t` or an editor runs. */
export function chooseRedStep(
  { passed, failure }: StepReport,
  all: readonly number[],
  selected: readonly number[],
): number | undefined {
  const failedStep = all.find((step) => step === failure?.step);
  const firstOpen = selected.find((step) => !passed.includes(step));
  // The failure belongs to no step, or the task has got a new step. A wrong file must still not look green.
  if (failedStep === undefined) return firstOpen ?? selected.at(-1);
  return selected.includes(failedStep) ? failedStep : firstOpen;
}
