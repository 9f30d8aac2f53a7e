/** Tests which files a second site deletes. */
import { existsSync, mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryFolder } from '@weekend/system/testing/temporary-folder';
import { expect, test } from 'vitest';
import { replaceSite } from './replace-site.ts';

const pathsOf = (version: string): string[] => [
  `assets/${version}.js`,
  `assets/data-${version}/goals/election.json`,
  `assets/data-${version}/solutions.json`,
];

/** Has the form that release 0.24.0 wrote. */
const workerOf = (paths: readonly string[]): string =>
  `const version = '1';\nconst files = ${JSON.stringify(paths)};\n`;

const write = (folder: string, paths: readonly string[]): void =>
  replaceSite(folder, workerOf(paths), new Map(paths.map((path) => [path, ''])));

const listAssets = (folder: string, path = 'assets'): string[] =>
  readdirSync(join(folder, path))
    .map((name) => `${path}/${name}`)
    .sort();

test('deletes the earlier site with its data folder, and keeps the teacher’s files and folders', () => {
  const folder = temporaryFolder();
  write(folder, pathsOf('old'));
  mkdirSync(join(folder, 'assets/data-sets'));
  for (const path of ['syllabus.pdf', 'data-old/.DS_Store']) writeFileSync(join(folder, 'assets', path), '');
  write(folder, pathsOf('new'));
  expect(listAssets(folder)).toEqual(['assets/data-new', 'assets/data-sets', 'assets/new.js', 'assets/syllabus.pdf']);
});

test('keeps a teacher’s file in the earlier data folder, also in later runs', () => {
  const folder = temporaryFolder();
  write(folder, pathsOf('old'));
  writeFileSync(join(folder, 'assets/data-old/notes.txt'), '');
  for (const version of ['new', 'newer']) write(folder, pathsOf(version));
  expect(listAssets(folder, 'assets/data-old')).toEqual(['assets/data-old/notes.txt']);
});

test('deletes the files of a run that has failed halfway', () => {
  const folder = temporaryFolder();
  expect(() => write(folder, [...pathsOf('old'), 'assets/old.js/unwritable'])).toThrow();
  write(folder, pathsOf('new'));
  expect(listAssets(folder)).toEqual(['assets/data-new', 'assets/new.js']);
});

test('without the list, refuses before it changes anything, until the earlier data folder is deleted', () => {
  const folder = temporaryFolder();
  write(folder, pathsOf('old'));
  rmSync(join(folder, 'service-worker.js'));
  expect(() => write(folder, pathsOf('new'))).toThrow('assets/data-old');
  expect(listAssets(folder)).toEqual(['assets/data-old', 'assets/old.js']);
  rmSync(join(folder, 'assets/data-old'), { recursive: true });
  write(folder, pathsOf('new'));
  expect(listAssets(folder)).toContain('assets/data-new');
});

test('deletes no listed file outside the folder', () => {
  const outer = temporaryFolder();
  const folder = join(outer, 'site');
  mkdirSync(folder);
  writeFileSync(join(outer, 'notes.txt'), '');
  writeFileSync(join(folder, 'service-worker.js'), workerOf(['../notes.txt']));
  write(folder, pathsOf('new'));
  expect(existsSync(join(outer, 'notes.txt'))).toBe(true);
});
