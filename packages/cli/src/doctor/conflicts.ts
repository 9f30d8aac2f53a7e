/** Finds the conflict markers that `git pull` or `git stash pop` has left in the student's files. */
import { join } from 'node:path';
import { t } from '@weekend/messages/t';
import { readTextIfExists } from '@weekend/system/files/atomic-file';
import { displayPath, root } from '@weekend/system/paths';
import { runProgram } from '@weekend/system/programs';
import { stages, stubFile } from '@weekend/workshop/stages';
import { type Check, failed, passed } from './check.ts';

/** `paths`: the student's files, relative to `folder`. */
export function conflicts(
  folder: string = root,
  paths: readonly string[] = stages.map(stubFile).map(displayPath),
): Check {
  const read = (path: string): string => readTextIfExists(join(folder, path)) ?? '';
  const files = paths.filter((path) => /^<{7} /m.test(read(path)));
  if (files.length === 0) return passed('exercises', true, t('doctor-no-conflicts'));
  const git = (...args: string[]): boolean => runProgram('git', args, { cwd: folder }).status === 0;
  const exists = (ref: string): boolean => git('rev-parse', '--verify', ref);
  const failWith = (fix: string): Check =>
    failed('exercises', true, t('doctor-conflicts', { files: files.join(', ') }), fix);
  // AUTO_MERGE has the files as Git left them at the conflict. Each command below would delete later edits.
  if (!git('diff', '--quiet', 'AUTO_MERGE', '--', ...files)) return failWith(t('doctor-conflicts-by-hand'));
  // Git keeps the stash after a conflict.
  const isFromStash = exists('stash') && files.every((path) => read(path).includes('>>>>>>> Stashed changes'));
  const ownVersion = isFromStash ? 'stash' : exists('MERGE_HEAD') ? 'HEAD' : exists('REBASE_HEAD') && 'REBASE_HEAD';
  return failWith(ownVersion ? `git checkout ${ownVersion} -- ${files.join(' ')}` : t('doctor-conflicts-by-hand'));
}
