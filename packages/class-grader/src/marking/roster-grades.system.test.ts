/** Tests that a grade of the roster changes only with a flag, and how a run lists it. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { createSmallClass, solution } from '../../testing/small-class.ts';

function createClass() {
  const small = createSmallClass(['3']);
  small.write('class/s0044/election.ts', solution(1));
  return small;
}

test('the teacher replaces the entered grade of one student, and the others stay', async () => {
  const { run, write } = createClass();
  write('class/s0045/election.ts', solution(2));
  const roster = write('roster.csv', 'Name,SID,Raft Weekend\nAda,s0044,0\nBen,s0045,48');
  expect(await run({ roster })).toMatchObject({
    grades: ['0', '48'],
    text: expect.stringContaining('--replace-grade s0044'),
  });
  await expect(run({ replaceGrade: ['Cy'] })).rejects.toThrow(/"Cy" is not the/);
  expect((await run({ replaceGrade: ['s0044'] })).grades).toEqual(['10', '48']);
  expect((await run()).grades).toEqual(['0', '48']);
});

test('--replace-grades spares text, which only --replace-grade replaces', async () => {
  const { run, write } = createClass();
  write('class/s0045/election.ts', solution(2));
  const roster = write('roster.csv', 'Name,SID,Raft Weekend\nAda,s0044,EX\nBen,s0045,48');
  expect((await run({ roster, replaceGrades: true })).grades).toEqual(['EX', '20']);
  expect((await run({ replaceGrades: true, replaceGrade: ['s0044'] })).grades).toEqual(['10', '20']);
});

test('an uploaded grade stays after a resubmission, and is listed first, with its own flag', async () => {
  const { run, write } = createClass();
  const roster = (ada: string, ben: string): string =>
    write('roster.csv', `Name,SID,Raft Weekend\nAda,s0044,${ada}\nBen,s0045,${ben}`);
  write('class/s0045/election.ts', solution(1));
  await run({ roster: roster('', '') });
  write('class/s0045/election.ts', solution(2));
  const [ada, ben] = [/^Ada: .*keeps 0 .* is 10\..*grade s0044$/, /^Ben: .*keeps 10 .* is 20\..*grade s0045$/].map(
    (line) => expect.stringMatching(line),
  );
  const outOf100 = expect.stringContaining('out of 100');

  const { grades, report } = await run({ roster: roster('0', '10') });
  expect([grades, report.warnings]).toEqual([
    ['0', '10'],
    [ben, ada, outOf100],
  ]);
  expect((await run()).report.warnings).toEqual([ada, ben, outOf100]);
});

test.for([
  ['_LATE', '0'],
  ['_LATE', '8'],
  ['_LATE', '12'],
  ['', '8'],
])('for Canvas’s ada%s with the grade %s, both values are listed without a guess', async ([late, cell]) => {
  const { run, write } = createSmallClass(['3']);
  write(`class/ada${late}_7_1_election.ts`, solution(1));
  const roster = write('roster.csv', `Student,ID,Section,Raft Weekend (1)\nPoints Possible,,,100\nAda,7,A,${cell}`);
  const { grades, report } = await run({ roster });
  const line = `keeps ${cell} from the roster. The calculated grade is 10. To use it`;
  expect([grades, report.warnings]).toEqual([[], [expect.stringContaining(line)]]);
});

test('Blackboard’s state of a new attempt does not hide the earlier grade', async () => {
  const { run, write } = createSmallClass(['3']);
  const cells = [
    'Needs Grading(5.00)',
    'In Progress(6,50)',
    'Needs Marking (7)',
    'Needs Grading(10.00)',
    'Needs Grading(EX)',
    'EX',
    'Needs Grading',
    'Ready to Post(35.00)',
    'Ready to Post(EX)',
  ];
  for (const i of cells.keys()) write(`class/Raft_u${i}_attempt_2026-12-01-10-00-00_election.ts`, solution(1));
  const head =
    'Last Name,First Name,Username,Student ID,Last Access,Availability,Raft Weekend [Total Pts: 100 Score] |1';
  const roster = write('roster.csv', [head, ...cells.map((cell, i) => `L${i},F,u${i},,,Yes,"${cell}"`)].join('\n'));

  const { grades, text } = await run({ roster });
  expect(grades).toEqual(['10']);
  expect(text.match(/(?<=keeps )\S+/g)).toEqual(['5', '6.5', '7', 'EX', 'EX', '35', 'EX']);
  const replaced = await run({ replaceGrades: true });
  expect(replaced.grades).toEqual(['10', '10', '10', '10', '10']);
  expect(replaced.text.match(/(?<=keeps )\S+/g)).toEqual(['EX', 'EX', 'EX']);
});

test('results of release 0.25.0 with a deduction open, and their uploaded grade stays', async () => {
  const { run, write, result } = createSmallClass();
  write('class/Ada_7_assignsubmission_file/election.ts', solution(1));
  const course = write('course.yaml', 'stages: 3');
  const roster = write('roster.csv', 'Identifier,Full name,Grade,Maximum grade\nParticipant 7,Ada,8.00,100');
  const { report } = await run({ course, roster });
  const settings = JSON.parse(
    readFileSync(result('settings.json'), 'utf8').replaceAll('"late": ""', '"late": "10 % / 50 %"'),
  );
  const removed = { ownGrades: { 'moodle 7': ['–', '8'] }, moodleHandIns: { 7: { hash: '0123456789abcdef', at: 1 } } };
  write('class-graded/settings.json', JSON.stringify({ ...settings, ...removed }));
  const mark = { value: 8, scale: 100, daysLate: 2, overrides: ['submitted'], steps: [] };
  write('class-graded/class.json', JSON.stringify({ ...report, students: [{ ...report.students[0], mark }] }));

  await expect(run()).rejects.toThrow(/late is "–" instead of "10 % \/ 50 %".*--new-calculation/);
  expect(await run({ newCalculation: true })).toMatchObject({
    grades: [],
    text: expect.stringMatching(/8 of 100 in the last run, now 10 of 100.*keeps 8 .*--replace-grade 7/s),
  });
});
