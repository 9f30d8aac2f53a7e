/** Decides which files of the course the book, the site, a kit and a starter may contain. Any other file can be the mentor's own. */
import { existsSync } from 'node:fs';
import { dirname, join, posix } from 'node:path';
import { unescape as decodeUrl } from 'node:querystring';
import { t } from '@weekend/messages/t';
import { UserError } from '@weekend/system/errors';
import { tryRead } from '@weekend/system/files/atomic-file';
import { displayPath } from '@weekend/system/paths';
import { runProgram } from '@weekend/system/programs';
import { stages } from '../stages.ts';

export type IsPublic = (path: string) => boolean;

/**
 * Returns a test for the paths of files in `folder`: a file is public if Git tracks it. Without Git, all files of a commit that npm
 * is packing are public. In any other folder, the framework, the stages and the manual are.
 */
export function findPublicFiles(folder: string, origin: 'user' | 'npm' = 'user'): IsPublic {
  const tracked = runGit(folder, 'ls-files', '-z')?.split('\0');
  // A Mac can store a name in another Unicode form than Git does.
  const paths = new Set((tracked ?? listStagesAndManual(folder)).map((path) => path.normalize()));
  return (path) =>
    // A course's file can have students' names.
    !/(^|\/)course([.][^/]*)?[.]ya?ml$/i.test(path) &&
    (paths.has(path.normalize()) || (!tracked && (origin === 'npm' || !/^(docs|exercises)\//.test(path))));
}

/** Throws if a file that the output cannot leave out is not public. Only the mentor knows whether students may see it. */
export function requirePublic(files: readonly string[], isPublic: IsPublic): void {
  const paths = [...new Set(files.map(displayPath))].filter((path) => !isPublic(path));
  if (paths.length > 0) throw new UserError(t('hand-out-untracked', { files: formatPaths(paths.sort()) }));
}

/** Returns Git's output, or undefined if Git does not track `folder`. Throws with Git's message if Git fails. */
export function runGit(folder: string, ...args: string[]): string | undefined {
  // Another repository around the folder counts only if it tracks a file of the folder.
  const isTracked =
    existsSync(join(folder, '.git')) || (isInRepository(folder) && readGit(folder, ['ls-files']) !== '');
  return isTracked ? readGit(folder, args) : undefined;
}

/** Does not ask Git, because on a Mac without Git, each call opens a dialog. */
export const isInRepository = (folder: string): boolean =>
  existsSync(join(folder, '.git')) || (dirname(folder) !== folder && isInRepository(dirname(folder)));

function readGit(folder: string, args: readonly string[]): string {
  const { status, stdout, stderr, error } = runProgram('git', args, { cwd: folder, maxBuffer: Infinity });
  if (status !== 0) throw new UserError(t('hand-out-git-failed', { why: error?.message ?? stderr.trim() }));
  return stdout;
}

export const formatPaths = (paths: readonly string[]): string => paths.map((path) => `\n  ${path}`).join('');

/** Returns the paths in `exercises` that the stages consist of. */
export function listStageFiles(): string[] {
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
    if (!path.endsWith('.md') || path.startsWith('docs/mentor/')) continue;
    for (const link of listLinks(folder, path)) found.add(link);
  }
  return [...found];
}

/** Matches the target of `[text](target)` and of `[name]: target`. It can stand between `<` and `>`. */
const linkTarget = /(?:\]\(|^\[[^\]]+\]: *)(?:<([^>#:]+)|([^)#\s:]+))/gm;

/** Returns the targets of a Markdown page's links and pictures, except those in comments. All paths begin at `folder`. */
export function listLinks(folder: string, page: string): string[] {
  const text = tryRead(join(folder, page)).replaceAll(/<!--.*?-->/gs, '');
  return [...text.matchAll(linkTarget)].map(([, bracketed, plain = '']) =>
    posix.join(posix.dirname(page), decodeUrl(bracketed ?? plain)),
  );
}
