/** Tests which files and which time a grade comes from, and that only an exact time deducts. */
import { existsSync } from 'node:fs';
import { expect, test } from 'vitest';
import { zip } from '../../testing/archives.ts';
import { createSmallClass, forSolution, solution } from '../../testing/small-class.ts';

type Files = Record<string, string | Buffer>;

const deadline = 'deadline: 2026-12-01\ntimezone: UTC\n';
const deduction = 'late: { percent-per-day: 10 }\n';

/** Only the course for Blackboard has `late`. */
function createClass(files: Files, roster: string, stages = '3') {
  const rules = `${deadline}${roster === blackboard ? deduction : ''}stages: `;
  const small = createSmallClass();
  for (const [path, data] of Object.entries(files)) small.write(`class/${path}`, data);
  const options = { roster: small.write('roster.csv', roster), course: small.write('course.yaml', rules + stages) };
  return { ...small, grade: () => small.run(options) };
}

const zipOf = (name: string, passes: number, day = 5): Buffer =>
  zip([{ name, data: solution(passes), modified: new Date(2026, 11, day) }]);

const blackboard = 'Last Name,Username,Raft Weekend [Total Pts: 100 Score] |1\nLee,lee,';
const attempt = (day: number, file: string): string => `HW_lee_attempt_2026-12-0${day}-10-00-00_${file}`;
const canvas = 'Student,ID,Section\n"Lee, Jo",7,A';
const moodle = (status: string, day?: number): string =>
  `Identifier,Full name,Status,Group,Grade,Maximum grade,Last modified (submission),Last modified (grade)
Participant 7,Jo Lee,${status},Team 2 - WS 2026,,100,${day ? `${day} December 2026 10:00` : '-'},-`;
const inMoodle = 'Jo Lee_7_assignsubmission_file/election.ts';
const late = moodle('Submitted - 10 hours late', 2);

test.for<[string, Files, string, string, RegExp]>([
  [
    'a late report',
    { [attempt(1, 'election.ts')]: solution(1), [attempt(3, 'report.pdf')]: '' },
    blackboard,
    '10',
    /gets/,
  ],
  [
    'a late helper',
    { [attempt(1, 'election.ts')]: `import './a.ts';${solution(1)}`, [attempt(3, 'a.ts')]: '' },
    blackboard,
    '8',
    /gets/,
  ],
  [
    'an unreadable attempt',
    { [attempt(1, 'election.ts')]: solution(1), [attempt(3, 'a.rar')]: 'Rar!' },
    blackboard,
    '',
    /later attempt/,
  ],
  [
    'a late file of another name',
    { 'leejo_7_5_election.ts': solution(1), 'leejo_LATE_7_9_final.ts': solution(2) },
    canvas,
    '20',
    /gets/,
  ],
  [
    'a late report in Canvas',
    { 'leejo_7_5_election.ts': solution(1), 'leejo_LATE_7_9_report.pdf': '' },
    canvas,
    '10',
    /gets/,
  ],
  [
    'a mailed correction',
    { 'leejo_7_5_election.ts': solution(1), 'Jo Lee/election.ts': solution(2) },
    canvas,
    '',
    /No grade was entered/,
  ],
  ['a second download', { 'a.zip': zipOf(inMoodle, 1), 'a (1).zip': zipOf(inMoodle, 2, 6) }, late, '20', /gets/],
  [
    'two downloads of one time',
    { 'a.zip': zipOf(inMoodle, 1), 'b.zip': zipOf(inMoodle, 2) },
    late,
    '',
    /unclear which is newer/,
  ],
  [
    'an older second download',
    { 'a.zip': zipOf(inMoodle, 1), 'a (1).zip': zipOf(inMoodle, 2, 4) },
    late,
    '',
    /unclear which/,
  ],
  [
    'a download and its unpacked copy',
    { 'a.zip': zipOf(inMoodle, 1), [`a/${inMoodle}`]: solution(1) },
    late,
    '10',
    /gets/,
  ],
  ['mailed work in Moodle', { 'Jo Lee/election.ts': solution(1) }, late, '10', /gets/],
  ['mailed work in Blackboard', { 'lee/election.ts': solution(1) }, blackboard, '', /unknown.* is 10 of 100.*"mark"/],
  ['a draft', { [inMoodle]: solution(1) }, moodle('Entwurf (nicht abgegeben)', 1), '10', /Jo Lee: .*draft/],
])('%s gives its grade, or a blank with the reason', async ([, files, roster, grade, line]) => {
  expect(await createClass(files, roster).grade()).toMatchObject({ grade, text: expect.stringMatching(line) });
});

test.for([
  ['2026-12-01-20', '5'],
  ['2026-12-02-20', '4.5'],
])('with a punctual stage, another stage of %s gives "%s"', async ([time, grade]) => {
  const files = {
    [attempt(1, 'election.ts')]: solution(1),
    [`HW_lee_attempt_${time}-00-00_gossip.ts`]: solution(0, 'gossip'),
  };
  expect((await createClass(files, blackboard, '[3, 9]').grade()).grade).toBe(grade);
});

/** Lee submits stage 03 on time, one stage of `best` on time, and the other two days late. */
test.for([
  ['a worse late stage does not count', ['gossip', 99], ['snapshots', 0], '100', 'gossip'],
  ['a better late stage counts', ['gossip', 0], ['snapshots', 99], '80', 'snapshots'],
  ['the punctual stage wins a tie', ['gossip', 99], ['snapshots', 99], '100', 'gossip'],
  ['the punctual stage wins a tie in any order', ['snapshots', 99], ['gossip', 99], '100', 'snapshots'],
] as const)('with best, %s', async ([, [punctual, punctualPasses], [delayed, delayedPasses], expected, chosen]) => {
  const files = {
    [attempt(1, 'election.ts')]: solution(99),
    [attempt(1, `${punctual}.ts`)]: solution(punctualPasses, punctual),
    [attempt(3, `${delayed}.ts`)]: solution(delayedPasses, delayed),
  };
  const { grade, counted } = await createClass(files, blackboard, '3\nbest: { count: 1, of: [7, 9] }').grade();
  expect([grade, counted.students[0]?.counting?.chosen]).toEqual([expected, [chosen]]);
});

test('an override of the points does not hide the lateness of an ambiguous submission', async () => {
  const files = { [attempt(3, 'election.ts')]: solution(1), 'lee/election.ts': solution(2) };
  const override = '3\noverrides: { student: lee, stage: 3, points: 80, reason: appeal, for: none }';
  expect((await createClass(files, blackboard, override).grade()).grade).toBe('');
});

test.for([
  ['no extension', '', '8'],
  ['an extension that the student has kept', 'extensions: { lee: 2026-12-03 }', '10'],
  ['an extension that the student has missed', 'extensions: { lee: 2026-12-02 }', '9'],
] as const)('in Blackboard, %s gives %s', async ([, rule, expected]) => {
  const { grade } = createClass({ [attempt(3, 'election.ts')]: solution(1) }, blackboard, `3\n${rule}`);
  expect((await grade()).grade).toBe(expected);
});

test.for([
  ['Moodle', inMoodle, late],
  ['Canvas', 'leejo_LATE_7_9_election.ts', canvas],
] as const)('a download of %s is refused with `late`, and otherwise gets only a label', async ([, file, roster]) => {
  const { grade, write, result } = createClass({ [file]: solution(1) }, roster);
  write('course.yaml', `${deadline}${deduction}stages: 3`);
  await expect(grade()).rejects.toThrow(/Delete "late".*own policy.*change the grade there/);
  expect(existsSync(result(''))).toBe(false);

  write('course.yaml', `${deadline}stages: 3`);
  expect(await grade()).toMatchObject({ grade: '10', report: { students: [{ late: true }] } });
});

test.for([
  ['Submitted for grading', undefined],
  ['Zur Bewertung abgegeben - 10 Stunden später', true],
  ['Remis pour évaluation - En retard de 10 heures', true],
  ['評定のために提出済み', undefined],
  ['評定のために提出済み - 10 時間 遅く提出', true],
] as const)('the status %j has the label "late": %s', async ([status, isLate]) => {
  const { grade, report } = await createClass({ [inMoodle]: solution(1) }, moodle(status, 2)).grade();
  expect([grade, report.students[0]?.late]).toEqual(['10', isLate]);
});

test('with `late`, plain folders are blank until a mark override, and the report names the other remedy once', async () => {
  const { write, run } = createSmallClass();
  for (const [i, name] of ['Ada', 'Ben', 'Cy'].entries()) write(`class/${name}/election.ts`, solution(i));
  const runWith = (rules: string) => run({ course: write('course.yaml', `stages: 3\n${rules}`), newCalculation: true });
  const overrides = `overrides:
  - { student: Ben, stage: 3, points: 50, reason: oral, ${forSolution(1)} }
  - { student: Cy, mark: 15, reason: mail, ${forSolution(2)} }`;

  const { report, text } = await runWith(deadline + deduction + overrides);
  expect(report.students.map(({ mark }) => mark?.value)).toEqual([undefined, undefined, 15]);
  expect(report.students.map(({ mark }) => mark?.reason !== undefined)).toEqual([true, true, false]);
  expect(text.match(/delete "late"/g)).toHaveLength(1);

  const without = await runWith(deadline + overrides);
  expect([without.report.students.map(({ mark }) => mark?.value), without.report.warnings]).toEqual([[0, 50, 15], []]);
});

const list = 'Name,Number,Login\n山田 花子,2026034,alice\n鈴木 太郎,2026056,ben77';

test.for<[Files, string[]]>([
  [
    {
      'all.zip': zip([{ name: 'a/b/2026034.zip', data: zipOf('election.ts', 1) }]),
      'c/Lee_ben77_12/election.ts': solution(2),
    },
    ['10', '20'],
  ],
  [{ 'a/2026034_election.ts': solution(1), 'a/s2026056suzuki_election.ts': solution(2) }, ['10', '20']],
  [{ 'a/2026034.zip': zipOf('election.ts', 1), 'b/2026034.zip': zipOf('election.ts', 2) }, ['', '']],
  [{ '2026034/2026056/election.ts': solution(1) }, ['10', '']],
  [{ 'alice2/election.ts': solution(1), '12026056/election.ts': solution(1) }, ['', '']],
  [{ '2026034鈴木太郎/election.ts': solution(1) }, ['', '']],
])('only an exact number or login finds a student at any depth (%#)', async ([files, grades]) => {
  expect((await createClass(files, list).grade()).grades).toEqual(grades);
});

test.for([
  ['Monday/1 - Ada/election.ts', 'Monday/2 - Ben/election.ts'],
  ['Monday/Ada - election.ts', 'Monday/Ben - election.ts'],
])('a folder with %s and %s is not one student', async ([first = '', second = '']) => {
  const { grade } = createClass({ [first]: solution(1), [second]: solution(2) }, list);
  await expect(grade()).rejects.toThrow(/several students. Unpack it.*\nMonday: (?=.*Ada).*Ben/);
});
