/** Finds the conflict markers that `git pull` or `git stash pop` has left in the student's files. */
import { join } from 'node:path';
import { t } from '@weekend/messages/t';
import { hasSealedFiles } from '@weekend/sealed/file';
import { displayPath, root } from '@weekend/workshop/paths';
import { runProgram } from '@weekend/workshop/programs';
import { stages, stubFile } from '@weekend/workshop/stages';
import { weekendCommand } from '@weekend/workshop/terminal/command-line';
import { readTextIfExists } from '@weekend/workshop/workspace/atomic-file';
import { type Check, failed, passed } from './check.ts';

/** `paths`: the student's files, relative to `folder`. */
export function conflicts(
  folder: string = root,
  paths: readonly string[] = stages.map(stubFile).map(displayPath),
): Check {
  const read = (path: string): string => readTextIfExists(join(folder, path)) ?? '';
  const files = paths.filter((path) => /^<{7} /m.test(read(path)));
  if (files.length === 0) return passed('exercises', true, t('doctor-no-conflicts'));
  const exists = (ref: string): boolean =>
    runProgram('git', ['rev-parse', '--verify', ref], { cwd: folder }).status === 0;
  const failWith = (fix: string): Check =>
    failed('exercises', true, t('doctor-conflicts', { files: files.join(', ') }), fix);
  if (!hasSealedFiles && ['MERGE_HEAD', 'REBASE_HEAD'].some(exists)) return failWith(`${weekendCommand()} update`);
  // Git keeps the stash after a conflict.
  const isFromStash = exists('stash') && files.every((path) => read(path).includes('>>>>>>> Stashed changes'));
  return failWith(isFromStash ? `git checkout stash -- ${files.join(' ')}` : t('doctor-conflicts-by-hand'));
}
