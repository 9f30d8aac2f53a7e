/** Grades one solution as `weekend grade` does and as `weekend class grade` does. */
import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, relative } from 'node:path';
import { defaultRandomOptions } from '@weekend/grading';
import { gradeSubmission } from '@weekend/runner/grade/grade-submission';
import type { Grade } from '@weekend/workshop/grade';
import { entriesOfFolder } from '@weekend/workshop/hand-in/folder';
import { copyStage } from '@weekend/workshop/hand-in/graded-copy';
import { findStageFiles, type StageFiles } from '@weekend/workshop/hand-in/stage-files';
import { referenceFile, type Stage } from '@weekend/workshop/stages';
import { maxReportedTurns } from '../src/grade-class.ts';
import { gradeInProcesses } from '../src/graders.ts';
import { handIn } from './class-of.ts';

/** Whether each milestone passed, by its id. */
type Results = Record<string, boolean>;

/** `solution`: a file below `solutions`, or any file without imports of other files. */
export async function gradeTwice(
  stage: Stage,
  solution: string,
  { milestone, seeds = defaultRandomOptions.seeds }: { milestone?: string | undefined; seeds?: number } = {},
): Promise<{ atHome: Results; inClass: Results }> {
  const folder = mkdtempSync(join(tmpdir(), 'same-results-'));
  try {
    const file = join(folder, 'ada', stage.folder, `${stage.name}.ts`);
    const path = relative(dirname(referenceFile(stage)), solution);
    if (path.startsWith('..')) cpSync(solution, file);
    else handIn(folder, 'ada', stage.name, path.replace(/\.ts$/, ''));
    const found = await findStageFiles(stage, await entriesOfFolder(join(folder, 'ada')));
    const randomOptions = { ...defaultRandomOptions, seeds };
    const atHome = await gradeSubmission({ stage, file, milestone, randomOptions, lines: false });
    const job = {
      stage,
      milestone,
      file: copyStage(stage, found as StageFiles, folder).file,
      randomOptions: { ...randomOptions, maxReportTurns: maxReportedTurns },
    };
    return { atHome: resultsOf(atHome), inClass: resultsOf(await gradeInProcesses(job, new AbortController().signal)) };
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

const resultsOf = ({ milestones }: Grade): Results =>
  Object.fromEntries(milestones.map(({ id, passed }) => [id, passed]));
