/** Tests which of several versions of a stage counts. */
import { findStageFiles, type StageFiles } from '@weekend/workshop/hand-in/stage-files';
import { election } from '@weekend/workshop/testing/submissions';
import { expect, test } from 'vitest';
import { zip } from '../../testing/archives.ts';
import { classWith } from '../../testing/class-with.ts';
import type { Student } from './student.ts';
import { readClassFolder, readSubmission } from './students.ts';

async function findIn(files: Record<string, string | Buffer>): Promise<StageFiles | undefined> {
  const [student] = (await readClassFolder(classWith(files))).students;
  return findStageFiles(election, (await readSubmission(student as Student)).entries);
}

const from = (path: string): string => `export { election } from '${path}';\n`;
const code = 'export const election = {};\n';
const other = 'export const election = { other: true };\n';
const exercise = 'exercises/03-election/election.ts';

test.for<[string, string, 'wins' | 'unclear']>([
  [exercise, 'exercises/03-election/election-try.ts', 'wins'],
  [exercise, 'exercises/03-election/election (2).ts', 'wins'],
  [exercise, 'exercises/03-election/scratch.ts', 'wins'],
  [exercise, 'exercises/election-try.ts', 'wins'],
  ['03-election/election.ts', '03-election/draft/election.ts', 'wins'],
  ['election.ts', 'election.ts.bak', 'wins'],
  [exercise, 'election.ts', 'unclear'],
  ['a/03-election/election.ts', 'bb/03-election/election.ts', 'unclear'],
  ['election.ts', 'election-try.ts', 'unclear'],
  ['election.ts', 'election (2).ts', 'unclear'],
])('%s beside a newer %s: %s', async ([first, second, verdict]) => {
  const findWith = (data: string) => {
    const newer = { name: second, data, modified: new Date(2026, 5, 1) };
    return findIn({ 'ada.zip': zip([newer, { name: first, data: code, modified: new Date(2026, 0, 1) }]) });
  };
  expect(await findWith(other)).toMatchObject({
    source: { file: `ada.zip/${first}` },
    rivals: verdict === 'wins' ? [] : [`ada.zip/${second}`],
  });
  expect((await findWith(code))?.rivals).toEqual([]);
});

test.for<[string, Record<string, string>]>([
  ['has lost its export', { [exercise]: 'const election = {};', 'exercises/03-election/scratch.ts': code }],
  ['is imported', { [exercise]: code, 'exercises/election-try.ts': from('./03-election/election.ts') }],
])('the changed exercise counts, also if it %s', async ([, files]) => {
  const archive = zip(Object.entries(files).map(([name, data]) => ({ name, data })));
  expect(await findIn({ 'ada.zip': archive })).toMatchObject({ source: { file: `ada.zip/${exercise}` }, rivals: [] });
});

test('equal files that import different modules are different solutions', async () => {
  const main = from('./a.ts');
  const files = { 'ada/x/election.ts': main, 'ada/x/a.ts': code, 'ada/y/election.ts': main, 'ada/y/a.ts': other };
  expect((await findIn(files))?.rivals).toHaveLength(1);
});

test.for<[string, Record<string, string>[], number[]]>([
  ['an equal copy', [{ 'election.ts': code }, { 'election (1).ts': code.replace('\n', '\r\n') }], [1]],
  ['a change', [{ 'election.ts': code }, { 'election.ts': other }], [2]],
  ['a change, and its copy', [{ 'election.ts': other }, { 'election.ts': code }, { 'final.ts': code }], [2]],
  ['an equal import', [{ 'election.ts': from('./a.ts'), 'a.ts': code }, { 'a.ts': code }], [1]],
  [
    'a changed import',
    [
      { 'election.ts': from('./a.ts'), 'a.ts': code },
      { 'election.ts': from('./a.ts'), 'a.ts': other },
    ],
    [2],
  ],
])('of equal solutions, the earliest attempt counts: %s', async ([, attempts, days]) => {
  const files = attempts.flatMap((each, i) =>
    Object.entries(each).map(([name, text]) => [`HW_lee_attempt_2026-12-0${i + 1}-10-00-00_${name}`, text]),
  );
  const found = await findIn(Object.fromEntries(files));
  expect(found?.source.attempts).toEqual(days.map((day) => Number(`2026120${day}100000`)));
});

const padding = `//${' '.repeat(1_000_000)}\n`;

test.for(['election.ts', 'work.ts'])('more than 32 MB of versions named %s are refused', async (name) => {
  const versions = Array.from({ length: 34 }, (_, i) => ({ name: `v${i}/${name}`, data: code + padding }));
  await expect(findIn({ 'ada.zip': zip(versions) })).rejects.toThrow('the versions of election have more than 32 MB');
});

test('large files that are no versions do not count for that limit', async () => {
  const logs = Array.from({ length: 34 }, (_, i) => ({ name: `log-${i}.txt`, data: padding }));
  expect((await findIn({ 'ada.zip': zip([...logs, { name: 'work.ts', data: code }]) }))?.source.file).toBe(
    'ada.zip/work.ts',
  );
});
