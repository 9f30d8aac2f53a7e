/** Tests which of a mentor's files reach the students. */

import { cpSync, globSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '@weekend/system/paths';
import { temporaryFolder } from '@weekend/system/testing/temporary-folder';
import { findPublicFiles, runGit } from '@weekend/workshop/files/public-files';
import { copyRepository } from '@weekend/workshop/testing/repository-copy';
import { workspacePaths } from '@weekend/workshop/workspace/workspace-paths';
import { expect, onTestFinished, test, vi } from 'vitest';
import { type Repository, repository } from '../../testing/update/repository.ts';
import { CourseCopy } from './copy-folder.ts';

const shared = ['.vscode/tasks.json', 'docs/API.md', 'exercises/03-election/README.md', 'exercises/tsconfig.json'];
const withheld = ['.vscode/settings.json', 'docs/mentor/answers.md', 'exercises/own/lib/ballot.ts'];
const courses = ['docs/course.private.yaml', 'docs/course.yaml'];
const drafts = ['docs/exam/answers.md', 'docs/notes.md'];

const emptyFiles = (paths: readonly string[]): Record<string, string> =>
  Object.fromEntries(paths.map((path) => [path, '']));

function copyCourse(
  { path }: Repository,
  origin?: 'npm',
): { files: string[]; leftOut: string[]; ownExercises: string[]; target: string } {
  const target = temporaryFolder();
  const copy = new CourseCopy(path, target, findPublicFiles(path, origin));
  for (const name of ['.vscode', 'docs', 'exercises']) copy.add(name);
  const files = globSync(['.vscode/*', '{docs,exercises}/**/*.*'], { cwd: target });
  return { files: files.sort(), leftOut: copy.leftOut.sort(), ownExercises: copy.ownExercises.sort(), target };
}

test('copies the tracked files, except the mentor’s guide, protocols, settings and course', () => {
  const course = repository(temporaryFolder());
  const handouts = ['docs/own/課題.md', 'docs/given.ts'];
  course.git('init');
  course.write(emptyFiles([...shared, ...handouts, ...withheld, ...courses]));
  course.git('add', '--all');
  course.write(emptyFiles(drafts));
  const { files, leftOut, target } = copyCourse(course);
  expect([files, leftOut]).toEqual([[...shared, ...handouts].sort(), [...courses, ...drafts].sort()]);
  expect(globSync('docs/exam', { cwd: target })).toEqual([]);
  expect(copyCourse(course, 'npm')).toMatchObject({ files, leftOut });
});

test.for([undefined, 'npm'] as const)('copies only the course’s exercises (origin: %s)', (origin) => {
  const stub = vi.spyOn(workspacePaths, 'originalStub').mockReturnValue("import './given.ts';");
  onTestFinished(() => stub.mockRestore());
  const course = repository(temporaryFolder());
  const inStage = (files: Record<string, string>): Record<string, string> =>
    Object.fromEntries(Object.entries(files).map(([name, text]) => [`exercises/03-election/${name}`, text]));
  const handouts = inStage({
    'election.ts': "export * from './mine.ts';",
    'election.test.ts': "import './given.ts';",
    'given.ts': "import './lib/given.js';",
    'lib/given.js': '',
    'more.test.ts': "import './election.ts';\nimport './given.ts';",
    'README.md':
      '[Test](more.test.ts#top) ![](<a b.png>) [All](..) [Lib](lib) <!-- [Mine](mine.ts) -->\n[data]: data.csv',
    'README.ja.md': '[資料](%E8%B3%87%E6%96%99.md "資料")',
    '資料.md': '[Mine](mine.ts)',
    'a b.png': '',
    'data.csv': '',
  });
  const inFolder = inStage({
    'mine.ts': '',
    'election.ts.bak': '',
    'solved.cts': '',
    'lib/votes.mjs': '',
    'mine.test.ts': "import './mine.ts';",
    'unlinked.test.ts': '',
    'mine.zip': '',
    'answers.md': '',
  });
  const beside = ['election-solution.ts', '03-election copy/election.ts', '03-election copy/README.md', 'course.yaml'];
  const own = { ...inFolder, ...emptyFiles(beside.map((path) => `exercises/${path}`)) };
  course.write({ ...emptyFiles(shared), ...handouts, ...own });
  if (origin === undefined) {
    course.git('init');
    course.git('add', '--all');
  }
  expect(copyCourse(course, origin)).toMatchObject({
    files: [...new Set([...shared, ...Object.keys(handouts)])].sort(),
    ownExercises: Object.keys(own).sort(),
    leftOut: [],
  });

  for (const name of ['election.test.ts', 'more.test.ts']) {
    course.write({ ...handouts, ...inStage({ [name]: "import '../election-solution.ts';" }) });
    expect(() => copyCourse(course, origin)).toThrow(`${name} imports exercises/election-solution.ts`);
  }
});

test('a link from a task does not hand out a file that Git does not track', () => {
  const course = repository(temporaryFolder());
  course.git('init');
  course.commit({ ...emptyFiles(shared), 'exercises/03-election/README.md': '[Notes](notes.md)' });
  course.write({ 'exercises/03-election/notes.md': '' });
  expect(copyCourse(course)).toMatchObject({ files: shared, leftOut: ['exercises/03-election/notes.md'] });
});

test('a course in a subfolder of a repository hands out its tracked files, and names that repository’s commit', () => {
  const outer = repository(temporaryFolder());
  outer.git('init');
  const course = repository(join(outer.path, 'raft'));
  course.write(emptyFiles([...shared, 'docs/lab.md']));
  outer.commit({ 'docs/exam/answers.md': '' });
  course.write(emptyFiles(drafts));
  expect(copyCourse(course)).toMatchObject({ files: [...shared, 'docs/lab.md'].sort(), leftOut: drafts });
  expect(runGit(course.path, 'rev-parse', 'HEAD')).toMatch(/^[0-9a-f]{40}/);
});

test('a commit that npm packs without Git keeps its handouts, but not the mentor’s guide or course', () => {
  const course = repository(temporaryFolder());
  const handouts = ['docs/handout.md'];
  course.write(emptyFiles([...shared, ...handouts, ...withheld, ...courses]));
  expect(copyCourse(course, 'npm')).toMatchObject({ files: [...shared, ...handouts].sort(), leftOut: courses });
});

test.for([
  ['NFC', 'NFD'],
  ['NFD', 'NFC'],
])('a name that Git has in %s is public in %s', ([inGit, onDisk]) => {
  const course = repository(temporaryFolder());
  course.git('init');
  course.commit({ ['docs/ガイド.md'.normalize(inGit)]: '' });
  const paths = ['docs/ガイド.md'.normalize(onDisk), 'docs/カイト.md'];
  expect(paths.map(findPublicFiles(course.path))).toEqual([true, false]);
});

test('without Git, copies the stages and the linked pages, also inside another repository', () => {
  const outer = repository(temporaryFolder());
  outer.git('init');
  outer.commit({ 'notes.md': '' });
  const course = repository(join(outer.path, 'download'));
  course.write(emptyFiles([...shared, ...withheld, ...courses, ...drafts]));
  course.write({
    'README.md': '[API](docs/API.md#keys) [Guide](docs/mentor/answers.md)',
    'docs/mentor/answers.md': '[Exam](../exam/answers.md)',
  });
  expect(copyCourse(course)).toMatchObject({ files: shared, leftOut: [...courses, ...drafts].sort() });
  expect(runGit(course.path, 'rev-parse', 'HEAD')).toBeUndefined();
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

const commands = {
  book: ['packages/book/src/main.ts', 'build', 'out', '--no-pdf'],
  site: ['packages/cli/bin/weekend.js', 'site', 'out'],
  kit: ['packages/cli/bin/weekend.js', 'kit', 'out'],
  starter: ['packages/tools/src/release/main.ts'],
};

function createCourse(): Repository {
  const course = repository(copyRepository());
  for (const path of ['.gitignore', 'biome.json', 'tsconfig.base.json', 'README.md', 'README.ja.md', 'docs'])
    cpSync(join(root, path), join(course.path, path), { recursive: true });
  course.write({ 'docs/book/en/exam.md': '# Exam', 'exercises/03-election/try.ts': '' });
  return course;
}

function listRefused(course: Repository, output: keyof typeof commands): string[] | undefined {
  const printed = course.run(process.execPath, ...commands[output]);
  return /git add.*?\n(.*?)\n(?! {2}\w)/s.exec(printed)?.[1]?.trim().split(/\s+/);
}

test('each output refuses the untracked files that it cannot leave out', () => {
  const course = createCourse();
  const [page, task] = ['docs/book/en/exam.md', 'exercises/03-election/README.md'];
  const untracked = [
    task,
    'exercises/03-election/package.json',
    'packages/raft/src/own.ts',
    'solutions/03-election/election.ts',
  ];
  course.write({
    'packages/raft/src/own.ts': '',
  });
  course.git('init');
  const excluded = ['*node_modules*', '*/try.ts', page, ...untracked].map((path) => `:!${path}`);
  course.git('add', '--intent-to-add', 'packages', 'solutions', 'exercises', 'docs', ...excluded);
  expect(listRefused(course, 'book')).toEqual([page, task]);
  expect(listRefused(course, 'site')).toEqual([page, ...untracked]);
  expect(listRefused(course, 'kit')).toEqual(untracked);
  expect(listRefused(course, 'starter')).toEqual(untracked);
});

test('if Git fails, each output stops with its message', () => {
  const course = createCourse();
  course.write({ '.git': 'damaged' });
  for (const args of Object.values(commands))
    expect(course.run(process.execPath, ...args)).toMatch(/Git failed.*invalid gitfile format.*exit [12]$/s);
  expect(globSync('{out,release}/**/*.*', { cwd: course.path })).toEqual([]);
});

test('without Git, the book and the site refuse a page to which the manual does not link', () => {
  const course = createCourse();
  for (const output of ['book', 'site'] as const) expect(listRefused(course, output)).toEqual(['docs/book/en/exam.md']);
});
