/** `progress.json`: the last grade of each stage. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { findStage } from '@weekend/grading/stages';
import { t } from '@weekend/messages/t';
import { isRecord, parseJson } from '@weekend/protocol/json';
import { renameWhenFree, writeJson } from '@weekend/system/files/atomic-file';
import { displayPath } from '@weekend/system/paths';
import type { Student } from '../../student/record.ts';
import type { SavedGrade } from '../../student/saved-grade.ts';
import { isSavedGrade } from '../../student/stored-json.ts';

export const progressFile = (home: string): string => join(home, 'progress.json');

/** Returns undefined if the file is damaged. Replaces the earlier ids of milestones by the current ones. */
export function readGrades(home: string): Student['grades'] | undefined {
  let stored: unknown;
  try {
    stored = parseJson(readFileSync(progressFile(home), 'utf8'));
  } catch {
    return {};
  }
  if (!isRecord(stored) || stored.version !== 1 || !isRecord(stored.stages)) return undefined;
  const grades: Record<string, SavedGrade> = {};
  for (const [name, grade] of Object.entries(stored.stages)) {
    if (!isSavedGrade(grade)) return undefined;
    const { oldIds = {} } = findStage(name) ?? {};
    const milestones = Object.entries(grade.milestones).map(([id, state]) => [oldIds[id] ?? id, state] as const);
    grades[name] = { ...grade, milestones: Object.fromEntries(milestones) };
  }
  return grades;
}

export const writeGrades = (home: string, stages: Student['grades']): void =>
  writeJson(progressFile(home), { version: 1, stages });

/** Renames a damaged file, so that the next grade does not replace it. Returns a note for the student. */
export function setAsideDamagedProgress(home: string): string | undefined {
  if (readGrades(home)) return undefined;
  const file = progressFile(home);
  try {
    renameWhenFree(file, `${file}.damaged`);
    return t('progress-set-aside', { file: displayPath(file), aside: displayPath(`${file}.damaged`) });
  } catch {
    return t('progress-stuck', { file: displayPath(file) });
  }
}
