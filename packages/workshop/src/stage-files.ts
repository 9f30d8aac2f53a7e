/** Returns the files of a stage. Does not load the list of stages, which takes long. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Stage } from '@weekend/grading/stages';
import { root } from '@weekend/system/paths';

export interface StagePlace {
  folder: string;
  name: string;
}

/** Returns the copy of the stub that students do not edit. */
export const originalStubFile = ({ name }: StagePlace): string =>
  join(root, 'packages/workshop/stubs', `${name}.ts.txt`);

/** Returns the file that the student edits. */
export const stubFile = ({ folder, name }: StagePlace): string => join(root, 'exercises', folder, `${name}.ts`);

/** Returns the file of the reference solution. */
export const referenceFile = ({ folder, name }: Stage): string => join(root, 'solutions', folder, `${name}.ts`);

/** Returns a correct file as it is after a step of the task, from 1. `npm run stubs` generates it. */
export const checkpointFile = ({ folder }: Stage, step: number): string =>
  join(root, 'solutions', folder, 'checkpoints', `step-${step}.ts`);

/** Returns the checkpoints that a stage has, in the order of their steps. */
export function checkpointFiles(stage: Stage): string[] {
  const files: string[] = [];
  while (existsSync(checkpointFile(stage, files.length + 1))) files.push(checkpointFile(stage, files.length + 1));
  return files;
}
