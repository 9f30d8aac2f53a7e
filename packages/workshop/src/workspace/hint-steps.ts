/** Opens the hints of a milestone one after the other. */
import type { Mistake } from '@weekend/grading/texts';
import { hintKey } from '../learner/record.ts';
import { dispatch, viewLearner } from './learner-store.ts';
import type { WorkspacePaths } from './workspace-paths.ts';

/** Opens `count` more hints, and returns the number of opened ones. */
export function nextHint(at: WorkspacePaths, stage: string, milestone: string, mistake?: Mistake, count = 1): number {
  const key = hintKey(stage, milestone, mistake);
  if (count > 0) dispatch({ kind: 'opened-hints', key, count }, at);
  return viewLearner(at).countHints(key);
}
