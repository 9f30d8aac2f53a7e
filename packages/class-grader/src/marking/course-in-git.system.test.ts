/** Tests the warnings for a mentor who shares the course through Git, and grades in the same folder. */
// @module-tag isolated

import { execFileSync } from 'node:child_process';
import { readFileSync, rmSync } from 'node:fs';
import { join, relative } from 'node:path';
import { root } from '@weekend/system/paths';
import { expect, onTestFinished, test, vi } from 'vitest';
import { gradedClass } from '../../testing/class-command.ts';
import { createSmallClass, solution } from '../../testing/small-class.ts';

const rules = (day: number): string => `stages: 3\ntimezone: UTC\ndeadline: 2026-12-0${day}\n`;

function createClass() {
  const small = createSmallClass();
  small.write('class/s0044/election.ts', solution(1));
  const folder = small.result('..');
  const git = (...args: string[]): string => execFileSync('git', args, { cwd: folder, encoding: 'utf8' });
  git('init', '--quiet');
  return { ...small, folder, git };
}

/** Makes Git take this folder for the course's repository. */
function useAsRepository(folder: string): void {
  vi.stubEnv('GIT_DIR', join(folder, '.git')).stubEnv('GIT_WORK_TREE', folder);
  onTestFinished(() => void vi.unstubAllEnvs());
}

test('two deadlines are named in the last line, on the class page and in the JSON', async () => {
  const { write, result, folder } = createClass();
  write('course.yaml', rules(8));
  const course = write('course.private.yaml', rules(1));
  const { stdout, stderr } = await gradedClass(join(folder, 'class'), '--no-docker', '--course', course);
  const page = readFileSync(result('class.html'), 'utf8');
  for (const text of [stderr.trim().split('\n').at(-1), page, JSON.parse(stdout).warnings.join()])
    expect(text).toMatch(/deadline.*course.private.yaml has 2026-12-01 \(UTC\), but course.yaml has 2026-12-08/);
});

test.each([
  ['course.yaml', 'course.private.yaml', rules(8), 'disagree'],
  ['course.private.yaml', 'course.yml', rules(8), 'disagree'],
  ['course.private.yaml', 'course.yaml', rules(1), undefined],
  ['second.yaml', 'course.yaml', rules(8), undefined],
  ['second.yaml', 'course.private.yaml', rules(8), undefined],
  ['second/course.private.yaml', 'course.yaml', rules(8), undefined],
])('a run with %s, while %s has %j, warns: %s', async (used, other, otherRules, warning) => {
  const { write, run } = createClass();
  write(other, otherRules);
  const { text } = await run({ course: write(used, rules(1)) });
  expect(/disagree/.exec(text)?.[0]).toBe(warning);
});

test('a run names the private files that the course’s repository would add or already tracks', async () => {
  const { write, run, folder, git } = createClass();
  const roster = write('roster.csv', 'Name,SID\nAda,s0044');
  const course = write('winter.yaml', 'stages: 3\noverrides: { student: s0044, mark: 55, reason: appeal }');
  const findNamed = async (): Promise<string[] | undefined> =>
    (await run({ roster, course })).text
      .match(/(?<=Git does not ignore ).*(?=, so)/g)
      ?.map((path) => relative(folder, path));
  expect(await findNamed(), 'in another repository').toBeUndefined();
  useAsRepository(folder);
  expect(await findNamed()).toEqual(['winter.yaml', 'class', 'roster.csv', 'class-graded']);
  write('.gitignore', '*');
  expect(await findNamed()).toBeUndefined();
  git('add', '--force', 'class');
  expect(await findNamed()).toEqual(['class']);
});

test('the advice to move the submissions also names their results, although Git ignores these', async () => {
  const { write, run, folder, result } = createClass();
  useAsRepository(folder);
  write('.gitignore', '*-graded/');
  expect((await run()).text).toContain(`Move ${result('')} together`);
  expect((await run({ out: result('') })).text).not.toContain('together');
  write('.gitignore', '*');
  expect((await run()).text).not.toContain('together');
});

test('Git ignores the usual names of private files, but only in the root', () => {
  const { write, git } = createClass();
  write('.gitignore', readFileSync(join(root, '.gitignore')));
  const paths = ['submissions/ada/a.ts', 'second/ada/a.ts', 'second.yaml', 'grades.csv', 'autograder.zip'];
  const ignored = git('check-ignore', ...paths, ...paths.map((path) => `exercises/${path}`));
  expect(ignored.trim().split('\n')).toEqual(paths);
});

test('a run says that Git refuses a repository, and is silent outside a repository', async () => {
  const { write, run, folder } = createClass();
  const course = write('winter.yaml', 'stages: 3\noverrides: { student: s0044, mark: 55, reason: appeal }');
  expect((await run({ course })).text).not.toContain('Could not check');
  write('.git/index', 'damaged');
  expect((await run({ course })).text).toMatch(/Could not check.*index/);
  rmSync(join(folder, '.git'), { recursive: true });
  expect((await run({ course })).text).not.toContain('Could not check');
});

test('a run says that the course’s repository belongs to another user', async () => {
  const { run } = createClass();
  vi.stubEnv('GIT_TEST_ASSUME_DIFFERENT_OWNER', '1');
  vi.stubEnv('GIT_CONFIG_GLOBAL', '/dev/null').stubEnv('GIT_CONFIG_NOSYSTEM', '1');
  onTestFinished(() => void vi.unstubAllEnvs());
  expect((await run()).text).toMatch(/Could not check.*dubious ownership/);
});
