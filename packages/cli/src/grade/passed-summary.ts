/** The sentence below a grade with full points. */
import { t } from '@weekend/messages/t';
import type { Result } from '@weekend/workshop/grade';

/** Returns "All milestones passed." only if the optional ones have passed too. */
export const passedSummary = (milestones: readonly Pick<Result, 'passed'>[]): string =>
  t(milestones.every(({ passed }) => passed) ? 'report-all-passed' : 'report-required-passed');
