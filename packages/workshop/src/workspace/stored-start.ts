/** Stores the start of the student's step in `.weekend/steps/STAGE.json`. */
import { join } from 'node:path';
import type { Grade } from '../grade.ts';
import { isSameFile } from '../paths.ts';
import { findStage, type Stage, stubFile } from '../stages.ts';
import { parseStart, type StepStart, serializeNextStart, serializeStart, withBegunStep } from '../step-start.ts';
import { functionsOf } from '../steps.ts';
import { readTask } from '../task.ts';
import { tryRead, withLock, writeFileAtomic } from './atomic-file.ts';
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
  updateStart(at, stage, text, (start) => serializeNextStart(stage, start, grade, text));
}

/** Stores that the student has asked for the report of the milestone `id`. */
export function beginStep(at: WorkspacePaths, stage: Stage, id: string): void {
  try {
    updateStart(at, stage, tryRead(at.studentFile(stage)), (start) => serializeStart(withBegunStep(start, id)));
  } catch {
    // A full disk must not hide the report. `saveGrade` reports that the progress cannot be stored.
  }
}

/** Keeps the reached step of the file `text`, because `undo` can restore this file. */
export const forgetBegunSteps = (at: WorkspacePaths, stage: Stage, text: string): void =>
  updateStart(at, stage, text, (start) => serializeStart({ ...start, passed: [], begun: [] }));

const updateStart = (at: WorkspacePaths, stage: Stage, text: string, toJson: (start: StepStart) => string): void =>
  withLock(at.home, () => writeFileAtomic(fileOf(at, stage), toJson(readStart(at, stage, text))));
