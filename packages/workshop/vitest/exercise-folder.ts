/** Decides which files belong to the exercise of a stage. */
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { isSameFile, root } from '../../system/src/paths.ts';

/** Returns the exercise that contains `file`, with `/`. The repository can itself be in a folder such as `exercises/01-raft`. */
export function findExerciseFolder(file: string): string | undefined {
  const folder = /^.*\/exercises\/\d[^/]*(?=\/)/.exec(file.replaceAll('\\', '/'))?.[0];
  return folder && existsSync(folder) && isSameFile(dirname(folder), join(root, 'exercises')) ? folder : undefined;
}
