/** Chooses the compiler's warning that probably causes the failure of a milestone. */
import { basename } from 'node:path';
import type { Warning } from '@weekend/workshop/grade';
import type { Stage } from '@weekend/workshop/stages';
import { stepOf } from '@weekend/workshop/steps';
import { readTask } from '@weekend/workshop/task';

/**
 * Prefers a warning in the functions of the milestone's step, or in their helpers. The tests also run the functions of earlier
 * steps, so these come next. `file` is the submission.
 */
export function findLikelyCause(
  stage: Stage,
  file: string,
  milestone: string | undefined,
  warnings: readonly Warning[] = [],
): Warning | undefined {
  const habits = warnings.filter(({ functions }) => functions !== undefined);
  if (milestone === undefined || habits.length === 0) return undefined;
  const task = readTask(stage);
  const inSteps = task.steps
    .slice(0, stepOf(task, milestone)?.number)
    .toReversed()
    .flatMap(({ markdown }) => {
      const handlers = stage.handlers.filter((name) => new RegExp(`\`${name}\\b`).test(markdown));
      return habits.filter(({ functions }) => handlers.some((name) => functions?.includes(name)));
    });
  // Any function can use a constant or another file.
  return inSteps[0] ?? habits.find((each) => each.functions?.length === 0 || each.file !== basename(file));
}
