/** Sends the progress to the board. Problems with the board never hide a grade. */

import { t } from '@weekend/messages/t';
import { weekendCommand } from '@weekend/system/terminal/command-line';
import type { Stage } from '@weekend/workshop/stages';
import { findNextStep } from '@weekend/workshop/student/next-step';
import { readBoardLogin, saveBoardLogin, warnIfCopied } from '@weekend/workshop/workspace/board-login';
import { applyCourse, readStageStatuses, tryLoadCourse } from '@weekend/workshop/workspace/stage-progress';
import { viewStudent } from '@weekend/workshop/workspace/student-store';
import { BoardError, sendReport } from '../member.ts';
import { translateBoardError } from './board-errors.ts';
import { createReport, currentMilestone } from './create-report.ts';

/** The time limit of each attempt. After a failed report there is only the first, so that grades at home stay quick. */
const timeoutsMs = [1_000, 3_000];

/** Sends the progress and the student's next step. Returns a warning if the board does not have it. `file` stores the membership. */
export async function reportProgress(opened?: Stage, file?: string): Promise<string | undefined> {
  const course = await tryLoadCourse();
  const saved = readBoardLogin(file);
  const copyWarning = warnIfCopied(saved);
  if (!saved || copyWarning) return copyWarning;
  const all = applyCourse(readStageStatuses(), course);
  const now = Date.now();
  const next = currentMilestone(saved, viewStudent(), findNextStep(all, opened?.number), now, all);
  const wasSilent = saved.saidThatItIsSilent;
  try {
    saveBoardLogin(next, file);
    await sendReport(
      next.membership,
      createReport(next, all, now, viewStudent()),
      wasSilent ? timeoutsMs.slice(0, 1) : timeoutsMs,
    );
    if (wasSilent) noteSilence(false, file);
    return undefined;
  } catch (error) {
    const why = error instanceof BoardError ? translateBoardError(error) : (error as Error).message;
    const command = `${weekendCommand()} leave`;
    if (!(error instanceof BoardError) || error.reason?.id !== 'no-response')
      return t('board-not-updated', { why, command });
    noteSilence(true, file);
    return t('board-silent', { command });
  }
}

/** Reads the file again, because the student may have left the board, or graded again, during the request. */
function noteSilence(isSilent: boolean, file: string | undefined): void {
  const saved = readBoardLogin(file);
  if (saved) saveBoardLogin({ ...saved, saidThatItIsSilent: isSilent }, file);
}
