/** Stores the start of the student's step in `.weekend/steps/STAGE.json`. */
import { join } from 'node:path';
import type { Grade } from '../grade.ts';
import { isSameFile } from '../paths.ts';
import { findStage, type Stage, stubFile } from '../stages.ts';
import { parseStart, type StepStart, serializeNextStart } from '../step-start.ts';
import { functionsOf } from '../steps.ts';
import { readTask } from '../task.ts';
import { tryRead, writeFileAtomic } from './atomic-file.ts';
import { type WorkspacePaths, workspacePaths } from './workspace-paths.ts';

const fileOf = ({ home }: WorkspacePaths, { name }: Stage): string => join(home, 'steps', `${name}.json`);

export function readStart(at: WorkspacePaths, stage: Stage, text: string): StepStart {
  const task = readTask(stage);
  const steps = task.steps.map((step) => ({ ...step, functions: functionsOf(task, step, stage.handlers) }));
  return parseStart(stage, steps, tryRead(fileOf(at, stage)), text);
}

/** Returns undefined for any file but the student's own. */
export async function loadStart(stage: Stage, file: string): Promise<StepStart | undefined> {
  if (!isSameFile(file, stubFile(stage))) return undefined;
  return readStart(workspacePaths, stage, tryRead(file));
}

/** Returns whether the student has not changed their file since they reached its step. */
export const isAtStepStart = (at: WorkspacePaths, stage: Stage, text: string): boolean =>
  readStart(at, stage, text).text === text;

/** Returns the file at the start of the first step. */
export const loadStub = async (stage: Stage): Promise<string> => workspacePaths.originalStub(stage);

export function saveStart(at: WorkspacePaths, grade: Grade, text: string): void {
  const stage = findStage(grade.stage, grade.stage);
  writeFileAtomic(fileOf(at, stage), serializeNextStart(stage, readStart(at, stage, text), grade, text));
}
