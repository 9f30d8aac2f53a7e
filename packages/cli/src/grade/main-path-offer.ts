/** Offers the next stage below a grade, in `grade` and `watch`. */
import { stageTitle } from '@weekend/messages/stage-title';
import { t } from '@weekend/messages/t';
import type { Grade } from '@weekend/workshop/grade';
import { nextOnMainPath, passesMainPath } from '@weekend/workshop/main-path';
import { type Stage, stages } from '@weekend/workshop/stages';
import { taskFile } from '@weekend/workshop/task';
import { weekendCommand } from '@weekend/workshop/terminal/command-line';
import { colorize, wrapText } from '@weekend/workshop/terminal/text';

/** Returns the next stage's task and command, or no lines if the grade does not complete this stage's main path. */
export function mainPathOffer(stage: Stage, grade: Grade | undefined): string[] {
  const next = nextOnMainPath(stage, stages);
  if (!next || !grade || !passesMainPath(stage, grade.milestones)) return [];
  const sentence = t('main-path-next', { stage: `${next.number} · ${stageTitle(next)}` });
  return [
    ...wrapText(sentence).map((line) => colorize('green', line)),
    `  ${colorize('cyan', taskFile(next))}`,
    `  ${colorize('cyan', `${weekendCommand()} watch ${next.name}`)}`,
  ];
}
