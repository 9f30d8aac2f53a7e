/** Tests the counts with which the report begins, and what it shows of the roster. */
import { rmSync } from 'node:fs';
import { expect, test } from 'vitest';
import { createSmallClass, forSolution, solution } from '../../testing/small-class.ts';
import { classPage } from '../report/class-page.ts';
import { classCsv } from '../report/csv.ts';
import { classTable } from '../report/table.ts';
import { distributionOf } from './figures.ts';
import { formatForTerminal, listActions, listChanges } from './findings.ts';
import { lastScreen } from './last-screen.ts';

const stage = ['election'];

test('each student who needs action counts once, and a low or settled grade needs none', async () => {
  const { write, run } = createSmallClass();
  const grades = { low: '', broken: '', partly: '', entered: '7', absent: '', excused: 'EX', oral: '', twice: '' };
  const rows = Object.entries(grades).map(([name, grade]) => `${name},${name}1,${grade}`);
  const roster = write('roster.csv', ['Name,Login,Raft Weekend', ...rows].join('\n'));
  const course = write(
    'course.yaml',
    'stages: 3\nmilestones: all\noverrides: [{ student: oral, mark: 50, reason: exam, for: none }]',
  );
  for (const name of ['low', 'partly', 'entered', 'stranger', 'twice', 'twice1'])
    write(`class/${name}/election.ts`, solution(0));
  for (const name of ['broken', 'partly', 'unknown']) write(`class/${name}/work.zip`, 'damaged');
  const { counted } = await run({ roster, course });
  expect(listActions(counted).map(({ kind, name }) => `${kind} ${name}`)).toEqual([
    'blank broken',
    'blank partly',
    'blank unknown',
    'unmatched twice',
    'unmatched twice1',
    'unmatched stranger',
    'check entered',
    'missing absent',
  ]);
  const page = classPage(counted, 'class', String);
  expect(page).toMatch(/href="#actions" class="urgent"><strong>8<.*cannot open work.zip[^\n]*Not in the roster/s);
  for (const [, id] of page.matchAll(/href="#(.*?)"/g)) expect(page).toContain(`id="${id}"`);
  expect(lastScreen(counted, [])).toContain('your action: 8\n  No grade: 3\n');
  const terminal = [classTable(counted), ...formatForTerminal(counted), lastScreen(counted, [])].join('\n');
  expect(terminal.match(/partly|cannot open/g)).toEqual([
    'partly',
    'cannot open',
    'partly',
    'cannot open',
    'cannot open',
  ]);
});

test('a first run has no changes, later first grades take one line, and a removed submission needs action only if the roster has no grade', async () => {
  const { write, run, result } = createSmallClass(stage);
  const names = ['ada', 'ben', 'cy', 'dan', 'eve', 'fay'];
  const roster = (grade: string): string =>
    write('roster.csv', ['Name,Login,Raft Weekend', ...names.map((name) => `${name},${name}1,${grade}`)].join('\n'));
  for (const name of names) write(`class/${name}/election.ts`, solution(1));
  expect(listChanges((await run({ roster: roster(''), stage })).counted)).toEqual([]);
  const { report, counted } = await run({ roster: roster(''), stage });
  expect([report.changes?.length, listChanges(counted)]).toMatchObject([
    6,
    [{ text: expect.stringContaining('for 6 students') }],
  ]);
  expect(listActions(counted)).toEqual([]);
  rmSync(result('../class/ben'), { recursive: true });
  expect(listActions((await run({ roster: roster('10') })).counted)).toEqual([]);
  expect(listActions((await run({ roster: roster('') })).counted)).toMatchObject([{ kind: 'missing', name: 'ben' }]);
});

test('the chart has a bar for each tenth and one for the highest mark, and a blank is no 0', async () => {
  const { write, run } = createSmallClass();
  write('class/blank/work.zip', 'damaged');
  const overrides = [0, 0.69, 0.7, 2.1, 6.99, 7].map(
    (mark, i) => `{ student: s${i}, mark: ${mark}, reason: exam, for: none }`,
  );
  const { counted } = await run({ course: write('course.yaml', `stages: 3\nscale: 7\noverrides: [${overrides}]`) });
  const { bars, median } = distributionOf(counted) ?? {};
  expect(bars?.map(({ count }) => count)).toEqual([2, 1, 0, 1, 0, 0, 0, 0, 0, 1, 1]);
  expect(median).toEqual({ earned: 1.4, possible: 7 });
  expect(classPage(counted, 'class', String)).toContain('<small>2.1+</small> <i style="--share:0.500"></i><b>1</b>');
});

test.for([
  ['Student,ID,SIS User ID,SIS Login ID,Section\nAda,41,7001,alove,Lab 2', 'Lab 2,alove', /alove<.*<td>Lab 2</],
  ['氏名,学籍番号,クラス\nAda,0047,=<b>', "'=<b>,'0047", /0047<.*<td>=&lt;b&gt;</],
  ['Name,Email\nAda,al@example.org', ',al@example.org', /student<\/th><th class="n">mark.*al@example.org</s],
] as const)('the page and the last columns show the section and the login of %j', async ([roster, cells, shown]) => {
  const { write, run } = createSmallClass();
  write('class/Ada/election.ts', solution(1));
  const { report, counted } = await run({ roster: write('roster.csv', roster), stage });
  expect(classCsv(report)).toMatch(
    new RegExp(`,note,name,section,login,fingerprint\r\n.*,Ada,${cells},${forSolution(1)}\r\n$`),
  );
  expect(classPage(counted, 'class', String)).toMatch(shown);
  expect(classPage(counted, 'class', String)).toContain(forSolution(1));
});
