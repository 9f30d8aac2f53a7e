/** Encrypts the test suites and the reference solutions, so that students do not find a solution by accident. */

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { listFilesBelow } from '@weekend/grading/list-folder';
import { seal } from '@weekend/sealed/file';
import { displayPath, root } from '@weekend/system/paths';
import { withoutMarks } from '@weekend/workshop/code/reasons';
import type { Course } from '@weekend/workshop/marks/course';
import { checkpointFiles, referenceFile, type Stage, stages } from '@weekend/workshop/stages';
import { transform } from 'esbuild';
import { locksSolutions, readableReferences } from '../unlock/solution-lock.ts';
import { fieldFile, hideField } from './hide-field.ts';
import { listSolutionFiles, withImports } from './required-files.ts';

/**
 * The key. It does not need to be secret: it is stored beside the encrypted files, because the student's computer must run
 * them.
 */
const key = 'raft-weekend\n';

export async function sealSuites(targetFolder: string): Promise<void> {
  writeFileSync(join(targetFolder, 'packages/sealed/key.txt'), key);
  writeFileSync(join(targetFolder, fieldFile), await hideField(readFileSync(join(root, fieldFile), 'utf8')));
  const folder = join(targetFolder, 'packages/grading/src');
  for (const file of listFilesBelow(folder).filter((each) => each.endsWith('.ts')))
    await sealFile(join(folder, file), join(folder, file));
}

/** Encrypts the reference solution and the checkpoints of each stage, and the modules that they import. */
export async function sealReferences(targetFolder: string): Promise<void> {
  for (const file of listSolutionFiles()) await sealFile(file, join(targetFolder, relative(root, file)));
}

/** Adds the reference solutions with their comments and checkpoints, which `weekend unlock` opens without a key. Adds none if the course locks them. */
export function addReadableReferences(targetFolder: string, course: Course | undefined): void {
  const folder = join(targetFolder, readableReferences);
  mkdirSync(folder);
  writeFileSync(join(folder, '.gitignore'), '*\n');
  if (locksSolutions(course)) return;
  for (const stage of stages) writeFileSync(join(folder, stage.name), seal(packSolution(stage), key));
}

/** Returns the files that `unlock` writes, as JSON. The reference is the last, so that an interrupted `unlock` can be repeated. */
export function packSolution(stage: Stage): string {
  const files = withImports([referenceFile(stage), ...checkpointFiles(stage)]).toReversed();
  return JSON.stringify(files.map((file) => [displayPath(file), withoutMarks(readFileSync(file, 'utf8'))]));
}

/** Minifies and encrypts a file. Comments and names would explain the solution if a student found the decrypted text. */
async function sealFile(from: string, to: string): Promise<void> {
  const { code } = await transform(readFileSync(from, 'utf8'), {
    loader: 'ts',
    format: 'esm',
    target: 'es2024',
    minify: true,
    legalComments: 'none',
  });
  mkdirSync(dirname(to), { recursive: true });
  writeFileSync(to, seal(code, key));
}
