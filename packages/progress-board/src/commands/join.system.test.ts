/** Tests the row and the reports of a student who runs `weekend join`. */
import { execFile } from 'node:child_process';
import { appendFileSync, cpSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { promisify } from 'node:util';
import { writeFileAtomic } from '@weekend/system/files/atomic-file';
import { temporaryFolder } from '@weekend/system/testing/temporary-folder';
import { copyRepository } from '@weekend/workshop/testing/repository-copy';
import {
  identifyFolder,
  isCopied,
  readBoardLogin,
  type SavedBoardLogin,
} from '@weekend/workshop/workspace/board-login';
import { progressFile } from '@weekend/workshop/workspace/student-store';
import { expect, onTestFinished, test } from 'vitest';
import { openBoard } from '../server.ts';
import { curriculum } from './curriculum.ts';

test('a student who joins in the middle of a later stage is reported in that stage', async () => {
  const folder = copyRepository();
  const options = { folder: temporaryFolder(), host: '127.0.0.1', port: 0, language: 'en' } as const;
  const board = await openBoard({ ...options, curriculum: curriculum() });
  onTestFinished(() => board.close());
  appendFileSync(join(folder, 'exercises/05-kv-store/kv-store.ts'), 'export const own = 1;\n');
  const grade = { passed: false, points: { earned: 0, possible: 100 }, milestones: { 'new-leader-reads': 'failed' } };
  writeFileAtomic(
    progressFile(join(folder, '.weekend')),
    JSON.stringify({ version: 1, stages: { 'kv-store': grade } }),
  );
  const args = ['packages/cli/bin/weekend.js', 'join', `127.0.0.1:${board.port}/${board.code}`, '--name', 'Ada'];
  const { stderr } = await promisify(execFile)(process.execPath, args, { cwd: folder });
  expect(stderr).not.toContain('not updated');
  expect(readBoardLogin(join(folder, '.weekend/membership.json'))?.on?.stage).toBe('kv-store');
});

test('catch-up and undo send a report, unless they change nothing', async () => {
  const [cwd, folder] = [copyRepository(), temporaryFolder()];
  const board = await openBoard({ folder, host: '127.0.0.1', port: 0, language: 'en', curriculum: curriculum() });
  onTestFinished(() => board.close());
  for (const command of [`join 127.0.0.1:${board.port}/${board.code} --name Ada`, 'catch-up 01', 'undo --list', 'undo'])
    await promisify(execFile)(process.execPath, ['packages/cli/bin/weekend.js', ...command.split(' ')], { cwd });
  const lines = readFileSync(join(folder, 'journal'), 'utf8').trim().split('\n');
  const reported = lines.flatMap((line) => JSON.parse(line).report?.on.stage ?? []);
  expect(reported).toEqual(['concurrency', 'consistency', 'concurrency']);
});

test('a student keeps one row, and a copy of their folder gets another', async () => {
  const [folder, copy, boardFolder] = [copyRepository(), copyRepository(), temporaryFolder()];
  const options = { folder: boardFolder, host: '127.0.0.1', port: 0, language: 'en' } as const;
  const board = await openBoard({ ...options, curriculum: curriculum() });
  onTestFinished(() => board.close());
  const run = (cwd: string, ...args: string[]) =>
    promisify(execFile)(process.execPath, ['packages/cli/bin/weekend.js', ...args], { cwd });
  const joinAs = async (cwd: string, name: string) => {
    await run(cwd, 'join', `127.0.0.1:${board.port}/${board.code}`, '--name', name);
    const lines = readFileSync(join(boardFolder, 'journal'), 'utf8').trim().split('\n');
    const joins = lines.map((line) => JSON.parse(line)).filter(({ kind }) => kind === 'joined');
    return [...new Map(joins.map((each) => [each.publicKey, each.name])).values()];
  };
  const file = join(folder, '.weekend/membership.json');
  await joinAs(folder, 'Aik');
  await run(folder, 'leave');
  expect(readBoardLogin(file)).toBeUndefined();
  expect(await joinAs(folder, 'Aki')).toEqual(['Aki']);

  cpSync(join(folder, '.weekend'), join(copy, '.weekend'), { recursive: true });
  const journal = readFileSync(join(boardFolder, 'journal'), 'utf8');
  for (const command of ['grade consistency', 'cluster join 1'])
    await expect(run(copy, ...command.split(' '))).rejects.toThrow(/copied\sor\smoved\safter\sAki/);
  expect(readFileSync(join(boardFolder, 'journal'), 'utf8')).toBe(journal);
  expect(await joinAs(copy, 'Ben')).toEqual(['Aki', 'Ben']);

  // A file of 0.6.0 has no `folderId`.
  writeFileSync(file, JSON.stringify({ ...readBoardLogin(file), folderId: undefined }));
  expect(await joinAs(folder, 'aki')).toEqual(['aki', 'Ben']);

  // A student who moves their folder to another disk joins again.
  cpSync(join(folder, '.weekend'), join(copy, '.weekend'), { recursive: true });
  expect(await joinAs(copy, 'Aki')).toEqual(['Aki', 'Ben']);
  const { folderId, folderPlace } = readBoardLogin(join(copy, '.weekend/membership.json')) ?? {};
  expect([folderId === readBoardLogin(file)?.folderId, folderPlace?.endsWith(basename(copy))]).toEqual([false, true]);
});

test.each([
  ['on a file system without stable ids', { folderId: 'other' }, false],
  ['after it was renamed', { folderPlace: 'other' }, false],
  ['with a file of 0.6.0', { folderId: undefined, folderPlace: undefined }, false],
  ['with another id and place', { folderId: 'other', folderPlace: 'other' }, true],
])('whether the folder counts as a copy %s', (_, stored, expected) => {
  expect(isCopied({ ...identifyFolder(), ...stored } as SavedBoardLogin)).toBe(expected);
});
