/**
 * Decides what a student sees after a grade. Unfinished and wrong code can fail alike. So an edit decides whether views show
 * such a failure, but never whether it is a mistake. In `grade`, a rename can thus reveal the next step's rule. We accept this,
 * because guessing from the source would hide wrong attempts.
 */
import { isWritten } from '../grade.ts';
import type { ResultOutline, StepPosition } from '../step-position.ts';

export type Screen =
  /** The report, with ✘. */
  | 'mistake'
  /** The report under a neutral heading: the step does not pass yet. */
  | 'not-yet'
  /** The step that has just passed, and then the task. */
  | 'passed-step'
  | 'task'
  /** No step is open, as far as the results have arrived. */
  | 'no-step';

/** What only the view knows. The stored progress is in the results: see `historyMarks`. */
export interface ViewState {
  /** The milestone whose report the student has asked for, or `true` for any milestone. */
  askedFor?: string | boolean | undefined;
  /** Whether the student has not left the passed step, and `listChangedResults` finds nothing. */
  isTidied?: boolean | undefined;
}

export function chooseScreen(
  position: StepPosition<unknown> | undefined,
  failed: ResultOutline | undefined,
  { askedFor, isTidied }: ViewState,
): Screen {
  const hasReport = failed !== undefined && isWritten(failed);
  if (!position) return hasReport ? 'mistake' : 'no-step';
  if (position.isBegun) return 'mistake';
  if (!hasReport) return 'task';
  if (askedFor === true || askedFor === failed.id) return 'not-yet';
  if (!failed.isAttempted) return 'task';
  return isTidied ? 'passed-step' : 'not-yet';
}
