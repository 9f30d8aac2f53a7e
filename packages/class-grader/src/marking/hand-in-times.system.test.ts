/** Tests that the files and the time of a grade come from one hand-in of one student. */
import { expect, test } from 'vitest';
import { zip } from '../../testing/archives.ts';
import { createSmallClass, forSolution, solution } from '../../testing/small-class.ts';

type Files = Record<string, string | Buffer>;

const rules = 'deadline: 2026-12-01\ntimezone: UTC\nlate: { percent-per-day: 10 }\nstages: ';

function createClass(files: Files, roster: string, stages = '3') {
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
    '',
    /attempts that differ.*"submitted"/,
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
    '',
    /as late, but gives no time.*"submitted"/,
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
  ['a second download', { 'a.zip': zipOf(inMoodle, 1), 'a (1).zip': zipOf(inMoodle, 2, 6) }, late, '18', /gets/],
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
    '9',
    /gets/,
  ],
  ['a removed submission', { [inMoodle]: solution(1) }, moodle('No submission'), '', /shows no submission/],
  ['a row without a time', { [inMoodle]: solution(1) }, moodle('Nessuna consegna'), '', /export it again/],
  ['mailed work beside a late time', { 'Jo Lee/election.ts': solution(1) }, late, '', /not from Moodle/],
  ['a draft', { [inMoodle]: solution(1) }, moodle('Entwurf (nicht abgegeben)', 1), '10', /Jo Lee: .*draft/],
])('%s gives its grade, or a blank with the reason', async ([, files, roster, grade, line]) => {
  expect(await createClass(files, roster).grade()).toMatchObject({ grade, text: expect.stringMatching(line) });
});

test.for([
  ['2026-12-01-20', '5'],
  ['2026-12-02-20', ''],
])('with a punctual stage, another stage of %s gives "%s"', async ([time, grade]) => {
  const files = {
    [attempt(1, 'election.ts')]: solution(1),
    [`HW_lee_attempt_${time}-00-00_gossip.ts`]: solution(0, 'gossip'),
  };
  expect((await createClass(files, blackboard, '[3, 9]').grade()).grade).toBe(grade);
});

test('the download and the worksheet of Moodle must change together', async () => {
  const { write, run, grade } = createClass({ 'a.zip': zipOf(inMoodle, 1) }, moodle('Submitted', 1));
  await grade();
  write('class/a.zip', zipOf(inMoodle, 2));
  expect([(await run()).grade, (await run()).grade]).toEqual(['', '']);
  write('roster.csv', late);
  expect((await run()).grade).toBe('18');
  write('roster.csv', moodle('Submitted - 1 day late', 3));
  expect(await run()).toMatchObject({ grade: '', text: expect.stringContaining('Download the submissions') });
  expect([(await run({ regrade: true })).grade, (await run()).grade]).toEqual(['16', '16']);
});

test('an override of the points does not hide the lateness of an ambiguous submission', async () => {
  const files = { [attempt(3, 'election.ts')]: solution(1), 'lee/election.ts': solution(2) };
  const override = '3\noverrides: { student: lee, stage: 3, points: 80, reason: appeal, for: none }';
  expect((await createClass(files, blackboard, override).grade()).grade).toBe('');
});

test.for([
  ['no extension', '', '8', true],
  ['an extension that the student has kept', 'extensions: { Jo Lee: 2026-12-03 }', '10', undefined],
  ['an extension that the student has missed', 'extensions: { Jo Lee: 2026-12-02 }', '9', true],
  [
    'an earlier time',
    `overrides: { student: Jo Lee, submitted: 2026-12-01, reason: mail, ${forSolution(1)} }`,
    '10',
    undefined,
  ],
] as const)('with %s, the reports call work late only if the mark does', async ([, rule, expected, isLate]) => {
  const roster = moodle('Submitted for grading - 1 day 10 hours late', 3);
  const { grade, report } = await createClass({ [inMoodle]: solution(1) }, roster, `3\n${rule}`).grade();
  expect([grade, report.students[0]?.late]).toEqual([expected, isLate]);
});

test.for([
  ['Submitted for grading', '', ''],
  ['Zur Bewertung abgegeben', '', ''],
  ['Submitted for grading - 10 hours late', '', '9'],
  ['Zur Bewertung abgegeben - 10 Stunden später', '', '9'],
  ['Remis pour évaluation - En retard de 10 heures', '', '9'],
  ['Enviado para calificar', '', ''],
  ['Enviado para calificar - 10 horas después', '', '9'],
  ['Enviado para avaliação - 10 horas atrasado', '', '9'],
  ['Consegnato per la valutazione - 10 ore in ritardo', '', '9'],
  ['評定のために提出済み', '', ''],
  ['評定のために提出済み - 10 時間 遅く提出', '', '9'],
  ['Przesłane do oceny', '', ''],
  ['Przesłane do oceny - 10 godz. po terminie', '', '9'],
  ['Submitted for grading', 'extensions: { Jo Lee: 2026-12-02 }', '10'],
  [
    'Submitted for grading',
    `overrides: { student: Jo Lee, submitted: 2026-12-03, reason: mail, ${forSolution(1)} }`,
    '8',
  ],
] as const)('after the deadline, the status %j and the rule %j give the grade %s', async ([status, rule, expected]) => {
  const { grade } = createClass({ [inMoodle]: solution(1) }, moodle(status, 2), `3\n${rule}`);
  expect((await grade()).grade).toBe(expected);
});

test('a deadline before Moodle’s due date offers the known time twice, and its correction needs no confirmation', async () => {
  const { grade, write } = createClass({ [inMoodle]: solution(1) }, moodle('Submitted for grading', 2));
  const { text, counted } = await grade();
  expect(text).toMatch(/No grade for Jo Lee: .*correct "deadline"/);
  expect(counted.offers?.map(({ lines }) => lines)).toEqual([
    ['overrides:', `  - { student: 7, submitted: "2026-12-02 10:00", reason: "TEXT", ${forSolution(1)} } # Jo Lee`],
    ['extensions:', '  7: 2026-12-02 10:00 # Jo Lee'],
  ]);
  write('course.yaml', `${rules.replace('12-01', '12-02')}3`);
  expect((await grade()).grade).toBe('10');
});

test('without a worksheet, only a mark that depends on Moodle’s time stays blank, and the report asks for it once', async () => {
  const { write, run } = createSmallClass();
  for (const [i, name] of ['Ada', 'Ben', 'Cy'].entries())
    write(`class/${name}_${i}_assignsubmission_file/election.ts`, solution(i));
  write('class/Dan/election.ts', solution(1));
  const { report, text } = await run({ course: write('course.yaml', `${rules}3`) });
  expect(report.students.map(({ mark }) => mark?.value)).toEqual([0, undefined, undefined, 10]);
  expect(text.match(/--roster/g)).toHaveLength(1);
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
