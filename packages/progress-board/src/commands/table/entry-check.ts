/** Chooses the files that a student's node runs at a table. One wrong file could stop the others' nodes or change their data. */

import { t } from '@weekend/messages/t';
import { weekendCommand } from '@weekend/system/terminal/command-line';
import { courseRowOf } from '@weekend/workshop/course-table';
import { findUnpassed } from '@weekend/workshop/main-path';
import { referenceFile, type Stage, stages } from '@weekend/workshop/stages';
import { stepOf } from '@weekend/workshop/steps';
import { readTask } from '@weekend/workshop/task';
import { viewStudent } from '@weekend/workshop/workspace/student-store';
import { type WorkspacePaths, workspacePaths } from '@weekend/workshop/workspace/workspace-paths';

export interface TableFile {
  stage: Stage;
  file: string;
  /** Why the reference solution runs in place of the student's file. */
  whyReplaced: string | undefined;
}

/** A student's file runs if exactly its current files have passed the current tests of its stage's main path, and it is not skipped. */
export function chooseTableFiles(at: WorkspacePaths = workspacePaths): TableFile[] {
  const student = viewStudent(at);
  return stages
    .filter((stage) => courseRowOf(stage).runsInSharedCluster)
    .map((stage) => {
      if (student.usesReference(stage)) return { stage, file: referenceFile(stage), whyReplaced: t('seat-skipped') };
      const grade = student.gradeOf(stage);
      // After an endless loop in a further step, the main path can pass, but a node could still run that loop.
      const [untested] = Object.keys(grade?.kept ?? {});
      const milestone = findUnpassed(stage, (id) => grade?.milestones[id] === 'passed') ?? untested;
      const step = stepOf(readTask(stage), milestone);
      const needsGrade = !grade || student.checkOf(stage) === 'ungraded';
      const whyReplaced = needsGrade
        ? t(grade ? 'seat-changed' : 'seat-not-graded', { command: `${weekendCommand()} grade ${stage.number}` })
        : milestone && t('seat-not-passed', { step: step?.number ?? 1 });
      return { stage, file: whyReplaced ? referenceFile(stage) : at.studentFile(stage), whyReplaced };
    });
}
