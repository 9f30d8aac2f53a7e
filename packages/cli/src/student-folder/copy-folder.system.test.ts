/** Tests which of a mentor's files reach the students. */
import { cpSync, globSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '@weekend/system/paths';
import { temporaryFolder } from '@weekend/system/testing/temporary-folder';
import { copyRepository } from '@weekend/workshop/testing/repository-copy';
import { expect, test } from 'vitest';
import { type Repository, repository } from '../../testing/update/repository.ts';
import { CourseCopy } from './copy-folder.ts';
import { runGit } from './hand-out.ts';

const shared = ['.vscode/tasks.json', 'docs/API.md', 'exercises/03-election/README.md', 'exercises/tsconfig.json'];
const withheld = ['.vscode/settings.json', 'docs/mentor/answers.md', 'exercises/own/lib/ballot.ts'];
const courses = ['docs/course.private.yaml', 'exercises/course.yaml'];
const drafts = ['docs/exam/answers.md', 'exercises/03-election/election-solved.ts'];

const emptyFiles = (paths: readonly string[]): Record<string, string> =>
  Object.fromEntries(paths.map((path) => [path, '']));

function copyCourse({ path }: Repository): { files: string[]; leftOut: string[]; target: string } {
  const target = temporaryFolder();
  const copy = new CourseCopy(path, target);
  for (const name of ['.vscode', 'docs', 'exercises']) copy.add(name);
  const files = globSync(['.vscode/*', '{docs,exercises}/**/*.*'], { cwd: target });
  return { files: files.sort(), leftOut: copy.leftOut.sort(), target };
}

test('copies the tracked files, except the mentor’s guide, protocols, settings and course', () => {
  const course = repository(temporaryFolder());
  const handouts = ['docs/own/課題.md', 'exercises/13-own/own.ts', 'exercises/owners/a.md'];
  course.git('init');
  course.write(emptyFiles([...shared, ...handouts, ...withheld, ...courses]));
  course.git('add', '--all');
  course.write(emptyFiles(drafts));
  const { files, leftOut, target } = copyCourse(course);
  expect([files, leftOut]).toEqual([[...shared, ...handouts].sort(), [...courses, ...drafts].sort()]);
  expect(globSync('docs/exam', { cwd: target })).toEqual([]);
});

test('without Git, copies the stages and the linked pages, also inside another repository', () => {
  const outer = repository(temporaryFolder());
  outer.git('init');
  const course = repository(join(outer.path, 'download'));
  course.write(emptyFiles([...shared, ...withheld, ...courses, ...drafts]));
  course.write({
    'README.md': '[API](docs/API.md#keys) [Guide](docs/mentor/answers.md)',
    'docs/mentor/answers.md': '[Exam](../exam/answers.md)',
  });
  expect(copyCourse(course)).toMatchObject({ files: shared, leftOut: [...courses, ...drafts].sort() });
});

test('a download of this repository hands out the same files as a clone', { tags: ['house-rules'] }, () => {
  const download = repository(temporaryFolder());
  const tracked = runGit(root, 'ls-files', '-z', '*.md', 'docs', 'exercises', '.vscode')?.split('\0') ?? [];
  for (const path of tracked.filter(Boolean)) cpSync(join(root, path), join(download.path, path));
  const withoutGit = copyCourse(download);
  download.git('init');
  download.git('add', '--all');
  expect(withoutGit).toMatchObject({ files: copyCourse(download).files, leftOut: [] });
});

test('an untracked part of a stage or of the framework stops a kit and a site, and so does a page on a site', () => {
  const course = repository(copyRepository());
  const untracked = [
    'exercises/03-election/package.json',
    'packages/raft/src/own.ts',
    'solutions/03-election/election.ts',
  ];
  for (const file of ['biome.json', 'tsconfig.base.json']) cpSync(join(root, file), join(course.path, file));
  course.write({
    'packages/raft/src/own.ts': '',
    'docs/book/en/exam.md': '# Exam',
    'exercises/03-election/try.ts': '',
  });
  course.git('init');
  course.git(
    'add',
    '--intent-to-add',
    'packages',
    'solutions',
    'exercises',
    ':!*node_modules*',
    ':!*/try.ts',
    ...untracked.map((path) => `:!${path}`),
  );
  const listRefused = (command: string): string[] | undefined =>
    /git add.*?\n(.*)\nexit 2/s
      .exec(course.run(process.execPath, 'packages/cli/bin/weekend.js', command, 'out'))?.[1]
      ?.trim()
      .split(/\s+/);
  expect(listRefused('kit')).toEqual(untracked);
  expect(listRefused('site')).toEqual(['docs/book/en/exam.md', ...untracked]);
});
