/**
 * Tests which files of a submission are copied and which are refused. `forty-hand-ins.test.ts` tests the usual forms of
 * submissions.
 */
import { once } from 'node:events';
import { symlinkSync, truncateSync, utimesSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { temporaryFolder } from '@weekend/system/testing/temporary-folder';
import { maxSourceFiles } from '@weekend/workshop/hand-in/entry';
import { findStageFiles } from '@weekend/workshop/hand-in/stage-files';
import { relativeImports } from '@weekend/workshop/parse-source';
import { election } from '@weekend/workshop/testing/submissions';
import * as fc from 'fast-check';
import { zipSync } from 'fflate';
import { pack } from 'tar-stream';
import { expect, test } from 'vitest';
import { tar, tarGz, zip } from '../../testing/archives.ts';
import { classWith } from '../../testing/class-with.ts';
import type { Student } from './student.ts';
import { readClassFolder, readSubmission } from './students.ts';

const code = 'export const election = {};\n';
const other = 'export const election = { other: true };\n';

/** Returns the first student's election stage, and the archives and links that were refused. */
async function collect(folder: string) {
  const [student] = (await readClassFolder(folder)).students;
  if (!student) throw new Error('the class has no student');
  const { entries, problems } = await readSubmission(student);
  const found = await findStageFiles(election, entries);
  return { paths: found?.files.map(({ path }) => path), source: found?.source, problems };
}

test('the imports of the stage are copied if they lie in its folder, and nothing else is', async () => {
  const folder = classWith({
    'ada/03-election/election.ts': "import { won } from './parts/won.ts';\nimport '../secret.ts';\n",
    'ada/03-election/parts/won.ts': "export { won } from '../votes.ts';\n",
    'ada/03-election/Votes.ts': 'export const won = true;\n',
    'ada/03-election/package.json': '{}',
    'ada/secret.ts': '',
  });
  expect((await collect(folder)).paths).toEqual(['election.ts', 'parts/won.ts', 'votes.ts']);
});

const from = (path: string): string => `export { election } from '${path}';\n`;
const allFrom = (path: string): string => `export * from '${path}';\n`;
const typeFrom = (path: string): string => `import type { A } from '${path}';\n${code}`;

test.for<[string, Record<string, string>, string, string[]?]>([
  ['a module of the same name', { 'election.ts': from('./src/election.ts'), 'src/election.ts': code }, 'election.ts'],
  [
    'an indirect import',
    { 'election.ts': from('./a.ts'), 'a.ts': from('./election-2.ts'), 'election-2.ts': code },
    'election.ts',
  ],
  ['export *', { 'election.ts': allFrom('./rules.ts'), 'rules.ts': code, 'draft.ts': code }, 'election.ts'],
  [
    'a cycle',
    { 'election.ts': from('./election-core.ts'), 'election-core.ts': typeFrom('./election.ts') },
    'election.ts',
  ],
  ['a wrapper of the main file', { 'election.ts': code, 'election-debug.ts': from('./election.ts') }, 'election.ts'],
  ['a script that uses it', { 'a/election.ts': code, 'run-election.ts': "import './a/election.ts';" }, 'a/election.ts'],
  ['a renamed main file', { 'homework.ts': from('./a.ts'), 'a.ts': code }, 'homework.ts'],
  [
    'a copy that nothing imports',
    {
      'election.ts': from('./src/election.ts'),
      'election (1).ts': allFrom('./src/election.ts'),
      'src/election.ts': code,
    },
    'election.ts',
    ['election (1).ts'],
  ],
])('finds the main file with %s, if each file is newer than the one before', async ([, files, file, others = []]) => {
  const folder = classWith(Object.fromEntries(Object.entries(files).map(([path, text]) => [`ada/${path}`, text])));
  for (const [i, path] of Object.keys(files).entries()) utimesSync(join(folder, 'ada', path), 0, 1e9 + i * 600);
  expect((await collect(folder)).source).toMatchObject({ file, others });
});

test('an import may leave the folder of the stage and return to it', async () => {
  const files = { 'ada/03-election/election.ts': from('../03-election/a.ts'), 'ada/03-election/a.ts': code };
  expect((await collect(classWith(files))).paths).toEqual(['election.ts', 'a.ts']);
});

test('a backslash in an import counts as a slash, and reaches no file outside the folder', async () => {
  const main = from(String.raw`./lib\\a.ts`) + allFrom(String.raw`./..\\b.ts`);
  const files = { 'ada/work/election.ts': main, 'ada/work/lib/a.ts': code, 'ada/b.ts': '' };
  expect((await collect(classWith(files))).paths).toEqual(['election.ts', 'lib/a.ts']);
});

test('a file in the folder of another stage counts only if it exports this stage', async () => {
  const path = 'ada/04-log-replication/election.ts';
  expect((await collect(classWith({ [path]: 'export const majority = 2;' }))).paths).toBeUndefined();
  expect((await collect(classWith({ [path]: code }))).paths).toEqual(['election.ts']);
});

test.for([
  ['./lib', 'lib/index.ts'],
  ['./lib.js', 'lib.ts'],
] as const)('the import %s copies %s, so that the advice can name it', async ([specifier, path]) => {
  const folder = classWith({ 'ada/election.ts': from(specifier), [`ada/${path}`]: code });
  expect((await collect(folder)).paths).toEqual(['election.ts', path]);
});

test('a file of another stage is not this stage, even if its name contains this one', async () => {
  expect(await collect(classWith({ 'ada/kv-store.ts': '' }))).toEqual({ problems: [] });
  expect(await collect(classWith({ 'ada/elections.ts': '' }))).toEqual({ problems: [] });
});

test.for<[string[], string | undefined]>([
  [['solutions/election.ts'], 'solutions/election.ts'],
  [['solutions/03-election/election.ts'], 'solutions/03-election/election.ts'],
  [['w/solutions/election.ts', 'w/exercises/01-concurrency/README.md'], 'w/solutions/election.ts'],
  [['w/solutions/03-election/election.ts', 'w/exercises/01-concurrency/README.md'], undefined],
  [['solutions/03-election/election.ts', 'solutions/03-election/mutants/a.ts'], undefined],
])('only the workshop’s own solutions are left out of %j', async ([paths, expected]) => {
  const files = Object.fromEntries(paths.map((path) => [`ada/${path}`, code]));
  expect((await collect(classWith(files))).source?.file).toBe(expected);
});

test('each form of an import is found, whatever is between its words', async () => {
  const gap = fc.constantFrom(' ', '\n', " /* it's */ ", ' // "a\n');
  const forms = fc.constantFrom(
    'import { a } from PATH',
    'import PATH',
    'import type { A } from PATH',
    'export * from PATH',
    'const a = b! / 2; await import ( PATH )',
  );
  const isFound = (form: string, between: string, quote: string) =>
    relativeImports(
      `// from './no.ts'\n${form.replace(/(?<=from|import|\() /g, between).replace('PATH', `${quote}./a.ts${quote}`)}`,
    ).join() === './a.ts';
  await fc.assert(fc.property(forms, gap, fc.constantFrom("'", '"'), isFound), { seed: 1, numRuns: 40 });
});

test('the files in node_modules count for no limit', async () => {
  const modules = Array.from({ length: maxSourceFiles + 1 }, (_, i) => `w/node_modules/${i}.ts`);
  const archive = Buffer.from(
    zipSync(Object.fromEntries(modules.map((name) => [name, new Uint8Array()])), { level: 0 }),
  );
  expect((await collect(classWith({ 'ada/all.zip': archive, 'ada/election.ts': code }))).paths).toEqual([
    'election.ts',
  ]);
});

test('two students with the same name stay apart', async () => {
  const looseFiles = { 'lee_1_5_election.ts': code, 'lee_2_6_election.ts': code, 'lee_2_7_kv-store.ts': code };
  const folder = classWith({ 'ada/election.ts': code, 'Ada.zip': '', ...looseFiles });
  expect((await readClassFolder(folder)).students.map(({ name, handIns }) => [name, handIns.length])).toEqual([
    ['Ada.zip', 1],
    ['ada', 1],
    ['lee (1)', 1],
    ['lee (2)', 2],
  ]);
});

test.for(['../election.ts', '/etc/passwd', 'a/../../election.ts', 'C:\\election.ts'])(
  'an archive with the path %s is refused',
  async (name) => {
    const files = [{ name, data: code }];
    for (const archive of [zip(files), await tar(files), await tarGz(files)]) {
      const { paths, problems } = await collect(classWith({ 'ada.zip': archive }));
      expect([paths, problems]).toEqual([undefined, [expect.stringContaining('which leads out of the archive')]]);
    }
  },
);

test('links are refused, in folders and in archives', async () => {
  const folder = classWith({ 'ada/README.md': '' });
  // On Windows, only a junction needs no administrator. Other systems ignore this type.
  symlinkSync(
    process.platform === 'win32' ? temporaryFolder() : '/etc/passwd',
    join(folder, 'ada', 'election.ts'),
    'junction',
  );
  await expect(collect(folder)).rejects.toThrow('election.ts is a symbolic link');
  const archive = zip([{ name: 'election.ts', data: '/etc/passwd', isLink: true }]);
  await expect(collect(classWith({ 'ada.zip': archive }))).rejects.toThrow('election.ts is a symbolic link');
  const links = temporaryFolder();
  symlinkSync(temporaryFolder(), join(links, 'ada'), 'junction');
  expect(await collect(links)).toEqual({ problems: [expect.stringContaining('ada is a symbolic link')] });
});

test('a file of 2 GB is refused before it is read', async () => {
  const folder = classWith({ 'ada/election.ts': '' });
  truncateSync(join(folder, 'ada', 'election.ts'), 2 * 2 ** 30);
  await expect(collect(folder)).rejects.toThrow('election.ts has 2.0 GB. Expected: at most 1.0 MB');
});

test('an archive that unpacks to more than 512 MB of files to read is refused', async () => {
  const archive = pack();
  archive.entry({ name: 'ballast.zip', size: 600 * 2 ** 20 });
  await once(archive, 'readable');
  const { problems } = await collect(classWith({ 'ada.tar.gz': gzipSync(archive.read() as Buffer) }));
  expect(problems).toEqual([expect.stringContaining('it unpacks to more than 512 MB')]);
});

test('archives can be nested three deep', async () => {
  const nestArchives = (levels: number): Buffer =>
    zip([levels === 1 ? { name: 'election.ts', data: code } : { name: 'inner.zip', data: nestArchives(levels - 1) }]);
  expect((await collect(classWith({ 'ada.zip': nestArchives(3) }))).paths).toEqual(['election.ts']);
  expect((await collect(classWith({ 'ada.zip': nestArchives(4) }))).problems).toEqual([
    expect.stringContaining('nested in 3'),
  ]);
});

test('a damaged archive is reported, and the other files of the student are still read', async () => {
  const { paths, problems } = await collect(classWith({ 'ada/new.zip': 'no archive', 'ada/election.ts': code }));
  expect([paths, problems]).toEqual([['election.ts'], [expect.stringContaining('cannot open new.zip')]]);
});

const zipOf = (...names: string[]): Buffer => zip(names.map((name) => ({ name, data: code })));
const attempt = '_attempt_2026-12-01-10-00-00';

test.for<[Record<string, string | Buffer>, string[]]>([
  [{ 'submissions.zip': zipOf('lee_1_5_election.ts', 'de_la_LATE_2_6_election.ts') }, ['de_la late', 'lee']],
  [{ 'CS-Raft-9.zip': zipOf('Jo_1_assignsubmission_file/election.ts'), 'list.csv': '' }, ['Jo']],
  [{ 'submissions.zip': zipOf('submissions/ada/election.ts', 'submissions/ben/election.ts') }, ['ada', 'ben']],
  [{ 'submissions.zip': zipOf('lee_1_5_election.ts', 'kim/election.ts'), 'jo.zip': '' }, ['jo', 'kim', 'lee']],
  [{ 'unpacked/lee_1_5_election.ts': code, 'unpacked/kim_2_6_election.ts': code }, ['kim', 'lee']],
  [{ 'eve_3_7_submissions.zip': zipOf('lee_1_9_election.ts', 'kim_2_9_election.ts') }, ['eve']],
  [
    { 'anon_a1B2c_5_election.ts': code, 'anon_a1B2c_6_gossip.ts': code, 'LATE_anon_12345_7_a.ts': code },
    ['anon_12345 late', 'anon_a1B2c'],
  ],
  [
    {
      [`HW_1_a_lee${attempt}_election.ts`]: code,
      [`HW_1_a_lee${attempt}.txt`]: '',
      [`HW_1_b_lee${attempt}_a.ts`]: code,
    },
    ['a_lee', 'b_lee'],
  ],
  [{ 'a_2026_12_01_election.ts': code, 'a_2026_12_02_gossip.ts': code, '03-election-b.ts': code }, ['b', 'a']],
  [{ 'essay_3_20261234_a.zip': '', 'essay_3_20265678_b.zip': '' }, ['essay_3_20261234_a', 'essay_3_20265678_b']],
  [
    { '2026_12_1_a.zip': '', 'hw_election_101.ts': code, 'hw_election_102.ts': code },
    ['2026_12_1_a', 'hw 101', 'hw 102'],
  ],
  [{ 'CS/Jo_1_assignsubmission_file/election.ts': code, 'CS/Kim/election.ts': code }, ['Jo', 'Kim']],
  [{ 'essay_26_1201_a.zip': '', 'essay_26_1201_b.zip': '' }, ['essay_26_1201_a', 'essay_26_1201_b']],
  [{ 'essay_3_44_a/election.ts': code, 'essay_3_45_b/election.ts': code }, ['essay_3_44_a', 'essay_3_45_b']],
  [{ 'lee_1_5_work.zip': '', 'lee_1_5_work/election.ts': code }, ['lee']],
])('finds the students of download %#', async ([files, expected]) => {
  const { students } = await readClassFolder(classWith(files));
  expect(students.map(({ name, late }) => (late ? `${name} late` : name))).toEqual(expected);
});

test('a second upload to Canvas is graded, with its renamed helper file', async () => {
  const files = {
    'lee_1_5_election.ts': code,
    'lee_1_8_election-1.ts': `import './roles.ts';${code}`,
    'lee_1_9_roles-1.ts': '',
  };
  expect((await collect(classWith(files))).paths).toEqual(['election.ts', 'roles.ts']);
});

test('the receipt of a Blackboard assignment that is named after a stage is not graded', async () => {
  const files = { [`Leader election_lee${attempt}.txt`]: 'Name: Lisa Lee (lee)' };
  expect((await collect(classWith(files))).source).toBeUndefined();
});

test('the last attempt on Blackboard is graded, also if it is an archive', async () => {
  const files = {
    [`HW_lee${attempt}_a.zip`]: zipOf('election.ts'),
    'HW_lee_attempt_2026-12-02-09-00-00_second.zip': zip([{ name: 'election.ts', data: other }]),
  };
  expect((await collect(classWith(files))).source?.file).toBe('second.zip/election.ts');
});

const firstAttempt = `HW_lee${attempt}`;
const secondAttempt = 'HW_lee_attempt_2026-12-02-09-00-00';

test.for<[string, Record<string, string | Buffer>, string[] | undefined]>([
  [
    'two attempts on Blackboard',
    { [`${firstAttempt}_election.ts`]: code, [`${secondAttempt}_election.ts`]: other },
    ['election.ts (2026-12-02 09:00:00)', 'election.ts (2026-12-01 10:00:00)'],
  ],
  [
    'two archives on Blackboard',
    {
      [`${firstAttempt}_a.zip`]: zipOf('election.ts'),
      [`${secondAttempt}_a.zip`]: zip([{ name: 'election.ts', data: other }]),
    },
    ['a.zip/election.ts (2026-12-02 09:00:00)', 'a.zip/election.ts (2026-12-01 10:00:00)'],
  ],
  [
    'two uploads on Canvas',
    { 'submissions/lee_4711_99_election.ts': code, 'submissions (1)/lee_LATE_4711_120_election.ts': other },
    ['election.ts (#120)', 'election.ts (#99)'],
  ],
  [
    'two attempts with different names',
    { [`${firstAttempt}_election.ts`]: code, [`${secondAttempt}_final.ts`]: other },
    undefined,
  ],
])('versions get labels only if their paths are equal: %s', async ([, files, labels]) => {
  const { source } = await collect(classWith(files));
  expect(source?.others).toHaveLength(1);
  expect(source?.labels).toEqual(labels);
});

test.for([`${firstAttempt}_election.ts`, 'lee_4711_99_election.ts'])(
  '%s in two downloads is one version',
  async (name) => {
    const files = { [`submissions/${name}`]: code, [`submissions (1)/${name}`]: code };
    expect((await collect(classWith(files))).source).toMatchObject({ file: 'election.ts', others: [] });
  },
);

test.for(['election (1).ts', 'final.ts'])('a later attempt named %s is graded with its own helper', async (name) => {
  const folder = classWith({
    [`HW_lee${attempt}_election.ts`]: code,
    [`HW_lee${attempt}_roles.ts`]: 'first',
    [`${secondAttempt}_${name}`]: `import './roles.ts';${code}`,
    [`${secondAttempt}_roles (2).ts`]: 'second',
  });
  const { entries } = await readSubmission((await readClassFolder(folder)).students[0] as Student);
  expect(await findStageFiles(election, entries)).toMatchObject({
    source: { file: name },
    files: { 1: { text: 'second' } },
  });
});

test('an imported file is copied whatever its folder is named', async () => {
  const files = { 'ada/election.ts': `import './variants/a.ts';${code}`, 'ada/variants/a.ts': '' };
  expect((await collect(classWith(files))).paths).toEqual(['election.ts', 'variants/a.ts']);
});
