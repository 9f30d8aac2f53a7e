import { stripVTControlCharacters } from 'node:util';
import { gradeSubmission } from '@weekend/runner/grade/grade-submission';
import { findStage } from '@weekend/workshop/stages';
import { submission } from '@weekend/workshop/testing/submissions';
import { formatGrade } from '../src/grade/report.ts';

/** Returns what `weekend grade --submission` prints for a file with this text, without the time that the command needs to start. */
export async function formatReport(word: string, text: string, milestone?: string): Promise<string> {
  const stage = findStage(word);
  const file = submission(text, `${stage.name}.ts`);
  const grade = await gradeSubmission({ stage, file, milestone, scenes: milestone === undefined });
  return stripVTControlCharacters(formatGrade(grade, stage, file));
}
