/** Grades the stages whose files or tests have changed since their last grade, as in a new clone or after an update. */

import { t } from '@weekend/messages/t';
import { UserError } from '@weekend/system/errors';
import { weekendCommand } from '@weekend/system/terminal/command-line';
import type { Stage } from '@weekend/workshop/stages';
import { submissionFile } from '@weekend/workshop/submission-file';
import { finishPostponedEnding } from '@weekend/workshop/workspace/finish-ending';
import { saveGrade } from '@weekend/workshop/workspace/save-grade';
import { describeReturn } from '@weekend/workshop/workspace/skip-note';
import { findUngraded } from '@weekend/workshop/workspace/stage-progress';
import { setAsideDamagedProgress } from '@weekend/workshop/workspace/student-store';
import { type WorkspacePaths, workspacePaths } from '@weekend/workshop/workspace/workspace-paths';
import { formatGradeError } from '../grade/format-grade-error.ts';

/** Returns a note for each stage that still has no grade, or is no longer skipped. `only`: the one stage to grade. */
export async function gradeChanged(at: WorkspacePaths = workspacePaths, only?: Stage): Promise<string[]> {
  const notes = [setAsideDamagedProgress(at.home) ?? []].flat();
  for (const { stage, files } of findUngraded(at).filter((each) => !only || each.stage === only)) {
    process.stderr.write(`${t('status-grading', { stage: stage.name })}\n`);
    // Loading the grader takes long, and most calls do not need it.
    const { gradeSubmission } = await import('@weekend/runner/grade/grade-submission');
    const why = await Promise.try(() => gradeSubmission({ stage, file: submissionFile(at.studentFile(stage)) })).then(
      (grade) => saveGrade(grade, files, at),
      (error: unknown) => {
        if (error instanceof UserError) return formatGradeError(error);
        throw error;
      },
    );
    if (why) notes.push(`${t('status-not-graded', { stage: stage.name, command: weekendCommand() })} ${why}`);
    const returnNote = describeReturn(stage, at);
    if (returnNote) notes.push(returnNote);
  }
  if (!only) await finishPostponedEnding(at);
  return notes;
}
