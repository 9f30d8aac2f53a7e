/** Tests that a teacher's decision lasts, and that the suggested overrides end their questions. */
import { execFileSync } from 'node:child_process';
import { appendFileSync, readFileSync, rmSync } from 'node:fs';
import { resolve } from 'node:path';
import { findStage } from '@weekend/workshop/stages';
import { workspacePaths } from '@weekend/workshop/workspace/workspace-paths';
import { parse } from 'csv-parse/sync';
import { stringify } from 'csv-stringify/sync';
import { expect, test } from 'vitest';
import { zip } from '../../testing/archives.ts';
import { createSmallClass, solution } from '../../testing/small-class.ts';
import { listActions } from '../overview/actions.ts';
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
const complete = ({ overrides }: CountedReport, value: number): string =>
  `${overrides?.lines.join('\n').replaceAll('NUMBER', String(value))}\n`;

test('files that differ at an equal time are a question, which only their override ends', async () => {
  const { write, run } = createSmallClass();
  const course = write('course.yaml', `stages: 3\n${perDay}`);
  write('class/a.zip', download(2));
  await run({ course, roster: write('roster.csv', worksheet()) });
  write('roster.csv', worksheet('20.00'));
  write('class/a.zip', download(1));
  const { counted, grade } = await run();
  expect(grade).toBe('');
  expect(counted.students[0]?.questions).toEqual([expect.stringMatching(/^(?!.*days-late).*files differ.*override/)]);
  expect(counted.overrides?.file).toBe(course);

  write('course.yaml', `stages: 3\n${perDay}overrides: { student: Ada, days-late: 0, reason: checked }`);
  expect((await run()).grade).toBe('');

  write('course.yaml', `stages: 3\n${perDay}${complete(counted, 35)}`);
  const decided = await run();
  expect([decided.grade, listActions(decided.counted), decided.counted.overrides]).toEqual(['35', [], undefined]);
});

test('an edit of an unpacked download is a question, because the next download would undo it', async () => {
  const { write, run } = createSmallClass();
  const file = 'class/Ada_7_assignsubmission_file/election.ts';
  write(file, solution(1));
  await run({ course: write('course.yaml', 'stages: 3\n'), roster: write('roster.csv', worksheet()) });
  write(file, solution(2));
  expect(await run()).toMatchObject({ grade: '', text: expect.stringMatching(/files differ.*override/) });
  write(file, solution(1));
  expect((await run()).grade).toBe('10');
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
  expect([grade, counted.overrides?.file]).toEqual(['', resolve('course.yaml')]);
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
  expect(counted.overrides?.file).toBe(result(`../${expected}`));

  appendFileSync(result(`../${expected}`), complete(counted, 60));
  expect((await run()).grade).toBe('60');
});

test.for(['mark: 50', 'stage: 3, points: 50', 'days-late: 0'])(
  'the override %s belongs to the files of the first run that applies it',
  async (rule) => {
    const { write, run } = createSmallClass();
    const grade = rule.includes('50') ? '50' : '10';
    const rules = `stages: 3\noverrides:\n  - { student: ada, ${rule}, reason: oral }\n`;
    write('class/ada/election.ts', solution(1));
    const course = write('course.yaml', rules);
    expect((await run({ course, roster: write('roster.csv', list()) })).grade).toBe(grade);
    write('class/ada/report.pdf', 'no code');
    write('class/ada/gossip.ts', workspacePaths.originalStub(findStage('gossip')));
    expect((await run({ regrade: true })).grade).toBe(grade);

    write('class/ada/election.ts', solution(2));
    await run();
    const { counted, grade: withheld } = await run({ regrade: true, newCalculation: true });
    expect([withheld, listActions(counted)]).toMatchObject([
      '',
      [{ kind: 'blank', why: expect.stringContaining('line 3') }],
    ]);
    expect(counted.overrides?.lines).toEqual([
      expect.stringContaining(rule.replace('3', 'election').replace(/\d+$/, 'NUMBER')),
    ]);

    appendFileSync(course, complete(counted, 20));
    for (const later of [await run(), await run()])
      expect([later.grade, later.report.students[0]?.mark?.overrides?.length]).toEqual(['20', 1]);
  },
);

test.for([
  { before: 1, after: 1, isCourseOmitted: false, grade: '50' },
  { before: 1, after: 1, isCourseOmitted: true, grade: '50' },
  { before: 1, after: 2, isCourseOmitted: false, grade: '' },
  { before: 1, after: 2, isCourseOmitted: true, grade: '' },
  { before: undefined, after: 2, isCourseOmitted: false, grade: '' },
])(
  'an override of 0.23.0 belongs to the files that it graded: %j',
  async ({ before, after, isCourseOmitted, grade }) => {
    const { write, run, result } = createSmallClass();
    write('class/ben/election.ts', solution(1));
    if (before) write('class/ada/election.ts', solution(before));
    const course = write(
      'course.yaml',
      'stages: 3\noverrides:\n  - { student: ada, stage: 3, points: 50, reason: oral }\n',
    );
    const { report } = await run({ course, roster: write('roster.csv', list()) });
    // That release had neither fingerprints nor bindings.
    const students = report.students.map(({ fingerprint: _, ...row }) => row);
    write('class-graded/class.json', JSON.stringify({ ...report, students }));
    const { overrideBindings: _, ...settings } = JSON.parse(readFileSync(result('settings.json'), 'utf8'));
    write('class-graded/settings.json', JSON.stringify(settings));

    write('class/ada/election.ts', solution(after));
    if (isCourseOmitted) await run({ course: undefined });
    for (const later of [await run({ course }), await run()]) expect(later.grade).toBe(grade);
    appendFileSync(course, '  - { student: ada, stage: 3, points: 60, reason: appeal }');
    expect((await run()).grade).toBe('60');
  },
);

test('points for a student without a submission do not hide later work', async () => {
  const { write, run } = createSmallClass();
  write('class/ben/election.ts', solution(1));
  const course = write('course.yaml', 'stages: 3\noverrides: { student: ada, stage: 3, points: 30, reason: oral }');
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
  expect(counted.overrides?.lines[1]).toMatch(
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

test.for(["Ada's oral exam", 'x < 3 & y > "2"', 'typed &lt;\ntwice'])(
  'with the reason %j, Moodle gets a row only if its grade or its calculation changes',
  async (reason) => {
    const { write, run, result } = createSmallClass();
    const course = (text: string): string =>
      write('course.yaml', JSON.stringify({ stages: 3, overrides: { student: 'Ada', mark: 50, reason: text } }));
    const comments = (): (string | undefined)[] =>
      parse(readFileSync(result('gradebook.csv')), { from: 2 }).map((row) => row.at(-1));
    write('class/a.zip', download(1));
    await run({ course: course(reason), roster: write('roster.csv', worksheet()) });
    // Like Moodle's export, this leaves the entity of an apostrophe as it is.
    const entities: Record<string, string> = { '&lt;': '<', '&gt;': '>', '&quot;': '"', '&amp;': '&', '\n': '   ' };
    const exported = comments()[0]?.replaceAll(/&\w+;|\n/g, (each) => entities[each] ?? each);

    for (const comment of [exported, exported?.replaceAll('&#39;', "'")]) {
      write('roster.csv', worksheet('50.00', `${comment}   Read my notes.`));
      expect([(await run()).text, comments()]).toEqual([expect.not.stringContaining('comment'), []]);
    }
    await run({ course: course('appeal') });
    expect(comments()).toEqual([expect.stringMatching(/^\[[^[]*\(appeal\)\.\] +Read my notes\.$/)]);
  },
);

test('Moodle gets a tiny grade in place of 0, which a later run recognizes', async () => {
  const { write, run, result } = createSmallClass(['3']);
  write('class/a.zip', download(0));
  const { grade, text } = await run({ roster: write('roster.csv', worksheet()) });
  expect([grade, text]).toEqual(['0.000001', expect.stringContaining('gets the grade 0.')]);
  rmSync(result('settings.json'));
  write('class/a.zip', download(1));
  expect((await run({ roster: write('roster.csv', worksheet('0.00')) })).grade).toBe('10');
});

test.for([
  [49.5, '50', 49.5, '50'],
  [49.5, '60', 49.5, '60'],
  [4, '4', 4.4, '4.4'],
])(
  'a run wrote %s, the roster has %s, and the calculation %s: the cell gets %s',
  async ([first, cell, second, grade]) => {
    const { write, run } = createSmallClass();
    const course = (points: unknown): string =>
      write('course.yaml', `stages: 3\noverrides: { student: ada, stage: 3, points: ${points}, reason: oral }`);
    write('class/ada/election.ts', solution(1));
    await run({ course: course(first), roster: write('roster.csv', list()) });
    write('roster.csv', list(String(cell)));
    course(second);
    for (const later of [await run(), await run()])
      expect([later.grade, listActions(later.counted)]).toEqual([grade, []]);
    expect((await run({ replaceGrade: ['ada'] })).grade).toBe(String(second));
  },
);

test('Moodle’s feedback of 0.22.0 is replaced, and the teacher’s sentences stay', async () => {
  const { write, run, result } = createSmallClass(['3']);
  write('class/a.zip', download(1));
  const { report } = await run({ roster: write('roster.csv', worksheet()) });
  // That release had other words, no brackets, and no such list in its settings.
  const students = report.students.map((row) => ({ ...row, mark: { ...row.mark, steps: ['Old words.', 'Sum: 10.'] } }));
  write('class-graded/class.json', JSON.stringify({ ...report, students }));
  const { unmarkedFeedback: _, ...settings } = JSON.parse(readFileSync(result('settings.json'), 'utf8'));
  write('class-graded/settings.json', JSON.stringify(settings));
  write('roster.csv', worksheet('10', 'Good. Raft Weekend: Old words. Sum: 10. See me.'));

  // The teacher uploads nothing between these runs.
  await run();
  await run();
  const [, row] = parse(readFileSync(result('gradebook.csv')), { bom: true });
  expect(row?.at(-1)).toMatch(/^Good\. \[Raft Weekend: [^\]]*10 of 100[^\]]*\] See me\.$/);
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
