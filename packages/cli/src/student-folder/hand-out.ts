/** Decides which files of the course may reach students: those that Git tracks. Any other file can be the mentor's own. */
import { existsSync, globSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { t } from '@weekend/messages/t';
import { UserError } from '@weekend/system/errors';
import { displayPath, root } from '@weekend/system/paths';
import { runProgram } from '@weekend/system/programs';
import { checkpointFiles, referenceFile, stages } from '@weekend/workshop/stages';
import { withImports } from './module-graph.ts';

/** Returns a test for the paths of files in `folder`. A course's file never passes, because it can have students' names. */
export function findHandOut(folder: string): (path: string) => boolean {
  const tracked = runGit(folder, 'ls-files', '-z')?.split('\0');
  // A download without Git has no such list. There, the framework passes, and so do the stages and the manual.
  const paths = new Set(tracked ?? listStagesAndManual(folder));
  return (path) =>
    !/(^|\/)course([.][^/]*)?[.]ya?ml$/i.test(path) &&
    (paths.has(path) || (!tracked && !/^(docs|exercises)\//.test(path)));
}

/**
 * Throws if Git does not track a file that cannot be left out: a part of a stage, a source of the framework, or a match of
 * `morePatterns`. Only the mentor knows whether students may see it.
 */
export function checkTracked(morePatterns: readonly string[] = []): void {
  const isHandOut = findHandOut(root);
  const patterns = [...listStageFiles(), 'packages/*/src/**/!(*.test).ts', ...morePatterns];
  const solutions = withImports([...stages.map(referenceFile), ...stages.flatMap(checkpointFiles)]);
  const paths = [...globSync(patterns, { cwd: root }).map((path) => join(root, path)), ...solutions]
    .map(displayPath)
    .filter((path) => !isHandOut(path));
  if (paths.length > 0) throw new UserError(t('hand-out-untracked', { files: formatPaths(paths.sort()) }));
}

/** Returns Git's output, or undefined if `folder` is not a repository that Git can read. */
export function runGit(folder: string, ...args: string[]): string | undefined {
  if (!existsSync(join(folder, '.git'))) return undefined;
  const { status, stdout } = runProgram('git', args, { cwd: folder, maxBuffer: Infinity });
  return status === 0 ? stdout : undefined;
}

export const formatPaths = (paths: readonly string[]): string => paths.map((path) => `\n  ${path}`).join('');

/** Returns the paths in `exercises` that the stages consist of. */
function listStageFiles(): string[] {
  const shared = ['.prettierrc', 'console.d.ts', 'editor.d.ts', 'tsconfig.json', 'tsconfig.stage.json'];
  const inEach = ['README.md', 'README.ja.md', 'graded.test.ts', 'package.json', 'tsconfig.json', 'vitest.config.js'];
  const own = stages.flatMap(({ folder, name }) =>
    [...inEach, `${name}.ts`, `${name}.test.ts`].map((file) => `${folder}/${file}`),
  );
  return [...shared, ...own].map((path) => `exercises/${path}`);
}

/** Returns the stages' files, and the pages and pictures that a reader reaches from the READMEs, without passing through the mentor's guide. */
function listStagesAndManual(folder: string): string[] {
  const found = new Set(['README.md', 'README.ja.md', ...listStageFiles()]);
  // The loop also visits the paths that it adds.
  for (const path of found) {
    if (!path.endsWith('.md') || path.startsWith('docs/mentor/') || !existsSync(join(folder, path))) continue;
    for (const link of readFileSync(join(folder, path), 'utf8').match(/(?<=\]\()[^)#\s:]+/g) ?? [])
      found.add(posix.join(posix.dirname(path), link));
  }
  return [...found];
}
