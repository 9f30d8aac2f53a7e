/** Tests that a teacher's decision lasts, and that the suggested overrides end their questions. */
import { execFileSync } from 'node:child_process';
import { appendFileSync, readFileSync, rmSync } from 'node:fs';
import { resolve } from 'node:path';
import { findStage } from '@weekend/workshop/stages';
import { workspacePaths } from '@weekend/workshop/workspace/workspace-paths';
import { stringify } from 'csv-stringify/sync';
import { expect, test } from 'vitest';
import { zip } from '../../testing/archives.ts';
import { createSmallClass, forSolution, solution } from '../../testing/small-class.ts';
import { listActions } from '../overview/findings.ts';
import type { CountedReport } from '../report/document.ts';
import { studentPage } from '../report/student-page.ts';

const perDay = 'deadline: 2026-12-01\ntimezone: UTC\nlate: { percent-per-day: 10 }\n';
const list = (grade = ''): string => `Name,ID,Login,Raft Weekend\nAda,7,ada,${grade}`;
const worksheet = (grade = '', comment = ''): string =>
  stringify([
    ['Identifier', 'Full name', 'Grade', 'Maximum grade', 'Last modified (submission)', 'Feedback comments'],
    ['Participant 7', 'Ada', grade, '100', '1 December 2026 10:00', comment],
  ]);
const download = (passes: number): Buffer =>
  zip([{ name: 'Ada_7_assignsubmission_file/election.ts', data: solution(passes) }]);

/** Returns the suggested lines as the teacher completes them. */
const complete = ({ offers }: CountedReport, value: number): string =>
  `${offers?.[0]?.lines.join('\n').replaceAll('NUMBER', String(value))}\n`;

test.for([
  '',
  'overrides:\n',
  'overrides: []\n',
  'overrides: { student: ben, mark: 5, reason: oral, for: none }\n',
  'overrides:\n- { student: ben, mark: 5, reason: oral, for: none }\nscale: 100\n',
])('the offered block can be pasted after %j', async (rules) => {
  const { write, run } = createSmallClass();
  write('class/ada/election.test.ts', '');
  const course = write('course.yaml', `stages: 3\n${rules}`);
  appendFileSync(course, complete((await run({ course })).counted, 60));
  const { report, counted } = await run();
  expect(report.students.map(({ mark }) => mark?.value)).toEqual(rules.includes('ben') ? [60, 5] : [60]);
  expect(counted.offers).toEqual([]);
});

test('the suggested points of two stages keep the deduction for lateness', async () => {
  const { write, run } = createSmallClass();
  write('class/HW_ada_attempt_2026-12-03-10-00-00_election.ts', solution(1));
  write('class/HW_ada_attempt_2026-12-03-10-00-00_rest.rar', 'Rar!');
  const course = write('course.yaml', `stages: 3-4\n${perDay}`);
  appendFileSync(course, complete((await run({ course, roster: write('roster.csv', list()) })).counted, 50));
  expect((await run()).grade).toBe('40');
});

test('without a course, the suggested lines keep the stages and the scale', async () => {
  const { write, run } = createSmallClass();
  write('class/ada/election.test.ts', '');
  write('class/ada/log-replication.ts', solution(0, 'logReplication'));
  const { counted, grade } = await run({ stage: ['3', '4'], roster: write('roster.csv', list()) });
  expect([grade, counted.offers?.[0]?.advice]).toEqual(['', expect.stringContaining(resolve('course.yaml'))]);
  expect(counted.students[0]?.questions).toEqual([expect.stringContaining('election.test.ts, but not election.ts')]);

  expect((await run({ course: write('course.yaml', complete(counted, 80)) })).grade).toBe('80');
});

test.for([
  ['election.js', ''],
  ['election.pdf', ''],
  ['notes.md', '0'],
  ['log-replication.test.ts', '0'],
])('%s beside another stage’s file gives the grade "%s"', async ([name, grade]) => {
  const { write, run } = createSmallClass();
  write(`class/ada/${name}`, 'text');
  write('class/ada/log-replication.ts', solution(0, 'logReplication'));
  expect((await run({ stage: ['3', '4'], roster: write('roster.csv', list()) })).grade).toBe(grade);
});

test.for([
  ['course.yaml', 'course.private.yaml'],
  ['second.yaml', 'second.yaml'],
])('if Git tracks %s, the overrides are suggested for %s', async ([name = '', expected]) => {
  const { write, run, result } = createSmallClass();
  write('class/ada/election.test.ts', '');
  const course = write(name, 'stages: 3\n');
  for (const args of [['init'], ['add', name]]) execFileSync('git', args, { cwd: result('..'), stdio: 'ignore' });
  const { counted } = await run({ course, roster: write('roster.csv', list()) });
  expect(counted.offers?.[0]?.advice).toContain(result(`../${expected}`));

  appendFileSync(result(`../${expected}`), complete(counted, 60));
  expect((await run()).grade).toBe('60');
});

test.for([
  ['mark: 50', '50', 'the mark is now 20 of 100'],
  ['stage: election, points: 50', '50', 'the files now earn 20 of 100 points'],
  ['stage: election, file: "election.ts"', '20', 'the mark is now 20 of 100'],
])('the override %s applies only to the files that `for` names', async ([rule = '', grade, earned = '']) => {
  const { write, run } = createSmallClass();
  const line = (ending: string): string => `  - { student: ada, ${rule}, reason: "oral, \\"short\\""${ending} }`;
  const offered = line(`, ${forSolution(2)}`);
  write('class/ada/election.ts', solution(2));
  const roster = write('roster.csv', list());
  for (const ending of ['', `, ${forSolution(1)}`, ', for: none']) {
    const course = write('course.yaml', `stages: 3\noverrides:\n${offered}\n${line(ending)}\n`);
    const { counted, grade: withheld } = await run({ course, roster, regrade: true, newCalculation: true });
    expect([withheld, listActions(counted)]).toMatchObject([
      '',
      [{ kind: 'blank', text: expect.stringContaining('line 4') }],
    ]);
    expect(counted.offers?.[0]?.lines[1]?.split(' # ')).toEqual([offered, expect.stringContaining(earned)]);
    appendFileSync(course, complete(counted, 0));
    expect((await run()).grade).toBe(grade);
  }

  write('class/ada/report.pdf', 'no code');
  write('class/ada/gossip.ts', workspacePaths.originalStub(findStage('gossip')));
  expect((await run()).grade).toBe(grade);
});

test('without a roster, the offered line of a student without a submission gives that student the mark', async () => {
  const { write, run } = createSmallClass();
  write('class/ben/election.ts', solution(1));
  const course = write('course.yaml', 'stages: 3\noverrides:\n  - { student: Kim, mark: 30, reason: oral }\n');
  const offered = complete((await run({ course })).counted, 0);
  expect(offered).toContain('without this line, there is no mark');
  appendFileSync(course, offered);
  expect((await run()).report.students.map(({ mark, fingerprint }) => [mark?.value, fingerprint])).toEqual([
    [10, forSolution(1).slice(-6)],
    [30, 'none'],
  ]);
});

test('points for a student without a submission do not hide later work', async () => {
  const { write, run } = createSmallClass();
  write('class/ben/election.ts', solution(1));
  const course = write(
    'course.yaml',
    'stages: 3\noverrides: { student: ada, stage: 3, points: 30, reason: oral, for: none }',
  );
  expect((await run({ course, roster: write('roster.csv', list()) })).grade).toBe('30');
  write('class/ada/election.ts', solution(99));
  expect((await run()).grade).toBe('');
});

test('an offered override fits each download of the same files, and no other files, also in a new results folder', async () => {
  const { write, run, result } = createSmallClass();
  const name = 'Ada_7_assignsubmission_file/election.js';
  write(`class/${name}`, solution(1));
  const course = write('course.yaml', 'stages: 3\n');
  appendFileSync(course, complete((await run({ course })).counted, 30));
  rmSync(result('../class'), { recursive: true });
  const markOf = async (file: string, out: string): Promise<number | undefined> => {
    write('class/all.zip', zip([{ name: file, data: solution(1) }]));
    return (await run({ out: result(`../${out}`) })).report.students[0]?.mark?.value;
  };
  expect([await markOf(name, 'same'), await markOf(name.replace('.js', '.ts'), 'other')]).toEqual([30, undefined]);
});

test('an override chooses the version that is graded, and after points by hand no page says "not graded"', async () => {
  const { write, run } = createSmallClass();
  write('class/ada/election_v2.ts', solution(2));
  write('class/ada/election_final.ts', solution(1));
  const { counted } = await run({ course: write('course.yaml', 'stages: 3\n'), roster: write('roster.csv', list()) });
  expect(counted.offers?.[0]?.lines[1]).toMatch(
    /file: "FILE".* for: [\da-f]{6} } # Ada \| election_v2.ts \| election_final.ts$/,
  );
  const decide = async (from: string, to: string): Promise<[string | undefined, string]> => {
    write('course.yaml', `stages: 3\n${complete(counted, 0).replace(from, to)}`);
    const decided = await run();
    return [decided.grade, decided.counted.students.map((row) => studentPage(row, decided.counted.stages)).join()];
  };

  expect(await decide('FILE', 'election_v2.ts')).toEqual(['20', expect.stringContaining('chose the file election_v2')]);
  expect(await decide('FILE', 'election_final.ts')).toEqual(['10', expect.stringContaining('✔')]);
  expect(await decide('FILE', 'final.ts')).toEqual(['', expect.stringMatching(/names final.ts.*election_v2.ts/)]);
  expect(await decide('file: "FILE"', 'points: 15')).toEqual(['15', expect.not.stringMatching(/not graded/i)]);
});

test('Moodle gets no comments, and a row only if its grade changes', async () => {
  const { write, run, result } = createSmallClass(['3']);
  write('class/a.zip', download(1));
  await run({ roster: write('roster.csv', worksheet('', 'Read my notes.')) });
  expect(readFileSync(result('gradebook.csv'), 'utf8')).toMatch(/\(submission\)\r\nParticipant 7,Ada,10,100,[^,]*$/);
  expect((await run({ roster: write('roster.csv', worksheet('10.00', 'Read my notes.')) })).grades).toEqual([]);
});

test('Moodle gets a tiny grade in place of 0, and its export then shows no difference', async () => {
  const { write, run } = createSmallClass(['3']);
  write('class/a.zip', download(0));
  const { grade, text } = await run({ roster: write('roster.csv', worksheet()) });
  expect([grade, text]).toEqual(['0.000001', expect.stringContaining('gets the grade 0.')]);
  const second = await run({ roster: write('roster.csv', worksheet('0.00')) });
  expect([second.grades, listActions(second.counted)]).toEqual([[], []]);
});

test.for([
  [worksheet('16'), false],
  [worksheet('16.00'), true],
  [worksheet('17'), true],
  [list('16'), true],
  [list('16.20'), false],
] as const)('only Moodle rounds the mark 16.2 (%#)', async ([roster, isListed]) => {
  const { write, run } = createSmallClass();
  write('class/Ada/election.ts', solution(1));
  const { text } = await run({
    course: write('course.yaml', 'stages: 3\nscale: 162'),
    roster: write('roster.csv', roster.replace(',100,', ',162,')),
  });
  expect(text.includes('--replace-grade')).toBe(isListed);
});

test('a class’s ZIP file is refused only if a student’s name is in a code page', async () => {
  const { write, run } = createSmallClass(['3']);
  const inCodePage = (...names: string[]): Buffer => {
    const archive = zip(names.map((name) => ({ name, data: solution(1) })));
    return Buffer.from(archive.toString('latin1').replaceAll('QQQQ', '\x8d\xb2\x93\xa1'), 'latin1');
  };
  write('class/all.zip', inCodePage('Ada_7_assignsubmission_file/QQQQ/election.ts'));
  write('class/ben.zip', inCodePage('QQQQ/election.ts'));
  expect((await run()).report.students.map(({ points }) => points?.earned)).toEqual([10, 10]);

  write('class/all.zip', inCodePage('QQQQ_7_assignsubmission_file/election.ts'));
  await expect(run()).rejects.toThrow(/all.zip are not Unicode. Unpack/);
});
