/** Gives the grader the student's step, their modules and the stub. */

import { isSameFile } from '@weekend/system/paths';
import { type Modules, readModules } from '../files/solution.ts';
import { type Stage, stubFile } from '../stages.ts';
import type { StepStart } from '../step-start.ts';
import { viewStudent } from './student-store.ts';
import { workspacePaths } from './workspace-paths.ts';

/** Returns undefined for any file but the student's own. */
export const loadStart = async (stage: Stage, file: string): Promise<StepStart | undefined> =>
  isSameFile(file, stubFile(stage)) ? viewStudent().startOf(stage) : undefined;

export const loadModules: (file: string) => Modules = readModules;

export const loadStub = async (stage: Stage): Promise<string> => workspacePaths.originalStub(stage);
