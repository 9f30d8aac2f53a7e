/** The list of all stages in `watch`, in which the student chooses the stage to open. */

import { t } from '@weekend/messages/t';
import { byCourseOrder } from '@weekend/workshop/course-table';
import type { Course } from '@weekend/workshop/marks/course';
import { type Stage, stages } from '@weekend/workshop/stages';
import { colorize, truncate } from '@weekend/workshop/terminal/text';
import { readStageStatuses } from '@weekend/workshop/workspace/stage-progress';
import { stageLine } from '../status/screen.ts';

const listed = stages.toSorted(byCourseOrder);

/** The rows of the header, the title and the keys. */
const otherRows = 6;

export const moveInList = (chosen: Stage, by: -1 | 1): Stage => listed[listed.indexOf(chosen) + by] ?? chosen;

/** Returns as many stages around the chosen one as fit into the window. Each stage takes one row. */
export function stageListLines(
  chosen: Stage,
  course: Course | undefined,
  { rows, columns }: { rows: number; columns: number } = process.stdout,
): string[] {
  const statuses = readStageStatuses().all.sort((a, b) => byCourseOrder(a.stage, b.stage));
  const lines = statuses.map((status) => {
    const isChosen = status.stage === chosen;
    const line = (isChosen ? colorize('cyan', '▸') : ' ') + stageLine(status, false, course).slice(1);
    return truncate(line, columns || 80);
  });
  const count = Math.max(1, (rows || 24) - otherRows);
  const start = Math.max(0, listed.indexOf(chosen) + 1 - count);
  return [colorize('bold', t('watch-stages')), ...lines.slice(start, start + count)];
}
