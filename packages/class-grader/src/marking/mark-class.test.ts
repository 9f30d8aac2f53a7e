/** Tests what a second run into the same folder keeps, changes and prints. */
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { temporaryFolder } from '@weekend/workshop/testing/submissions';
import { expect, test } from 'vitest';
import { markFolder } from '../../testing/mark-folder.ts';
import { classTable } from '../report/table.ts';
import type { MarkingOptions } from './plan.ts';

/** Creates a class with one student, whose first milestone passes. */
function createClass() {
  const root = temporaryFolder();
  const write = (path: string, text: string): string => {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text);
    return join(root, path);
  };
  const handIn = (passes: number) => write('class/s0044/election.ts', `export const election = { passes: ${passes} };`);
  const roster = (grade: string) => write('roster.csv', `Name,SID,Raft Weekend\nAda,s0044,${grade}`);
  const result = (name: string) => join(root, 'class-graded', name);
  const run = async (options: MarkingOptions = {}) => {
    const { report, lines } = await markFolder(join(root, 'class'), options);
    const gradebook = existsSync(result('gradebook.csv')) ? readFileSync(result('gradebook.csv'), 'utf8') : undefined;
    return { report, text: lines.join('\n'), grade: gradebook?.trim().split(',').at(-1) };
  };
  handIn(1);
  return { write, handIn, roster, result, run };
}

test('a second run uses the settings of the first, and lists each change', async () => {
  const { handIn, roster, run, result } = createClass();
  await run({ roster: roster(''), seed: 77, stage: ['election', 'gossip'] });
  roster('10.00');
  handIn(0);
  const { text, grade } = await run();
  expect(grade).toBe('0');
  expect(text).toMatch(/election, gossip \(as in the last run\)\n.*roster.csv \(as in.*Seed: 77 \(as in/s);
  expect(text).toMatch(/Ada: 10 of 200 in the last run, now 0 of 200.\nAda: the gradebook changes 10 to 0/);
  expect(readFileSync(result('outdated/gradebook-1.csv'), 'utf8')).toContain('s0044,10');
  expect((await run({ seed: 5 })).text).toContain('Seed: 5\n');
});

test('a grade of the teacher stays until an override or the option replaces it', async () => {
  const { write, roster, run } = createClass();
  expect(await run({ roster: roster('18') })).toMatchObject({
    grade: '18',
    text: expect.stringMatching(/keeps 18.* is 10\./),
  });
  const course = write('course.yaml', 'stages: 3\noverrides: { student: Ada, mark: 55, reason: appeal }');
  const { grade, report } = await run({ course });
  expect([grade, (await run()).grade]).toEqual(['55', '55']);
  expect(classTable(report)).toMatch(/^Ada .*55 of 100 +override: mark$/m);
  roster('60');
  expect((await run()).grade).toBe('60');
  expect((await run({ replaceGrades: true })).grade).toBe('55');
});

test('later submissions do not change the stages of a gradebook', async () => {
  const { write, roster, run } = createClass();
  await run({ roster: roster('') });
  for (const student of ['ben', 'cy']) write(`class/${student}/gossip.ts`, 'export const gossip = {};');
  expect(await run()).toMatchObject({
    grade: '10',
    text: expect.stringMatching(/gossip \(2\).*--stage election gossip/),
  });
});

test('results of an earlier release keep their seed, and their gradebook is not left behind', async () => {
  const { run, result, write } = createClass();
  await run({ seed: 77 });
  rmSync(result('settings.json'));
  write('class-graded/gradebook.csv', 'old');
  expect(await run()).toMatchObject({ grade: undefined, text: expect.stringMatching(/Seed: 77.*gradebook-1.csv/s) });
});

test('a missing file of the last run, or damaged settings, stop the run with the remedy', async () => {
  const { run, roster, write } = createClass();
  await run({ roster: roster('') });
  rmSync(roster(''));
  await expect(run()).rejects.toThrow(/roster.csv.*--roster/);
  write('class-graded/settings.json', '{');
  await expect(run()).rejects.toThrow(/settings.json.*Delete/);
});

test('without a roster, an override gets its own row, and an unknown time is listed', async () => {
  const { run, write } = createClass();
  const rules = 'stages: 3-4\ndeadline: 2026-12-01\ntimezone: UTC\nlate: { percent-per-day: 10 }';
  const course = write('rules.yml', `${rules}\noverrides: { student: Kim, stage: 3, points: 50, reason: oral }`);
  const { report, text } = await run({ course });
  expect(report.students.map(({ mark }) => mark?.value)).toEqual([5, 25]);
  expect(text).toMatch(/"Kim".*new row.\n.*nothing is deducted for: s0044\./);
});

test('a French worksheet gives each member of a group their own deadline', async () => {
  const { run, write } = createClass();
  write('class/Rouge_2_assignsubmission_file/election.ts', 'export const election = { passes: 1 };');
  const rest = 'Rouge;;100,00;jeudi 3 décembre 2026, 20:00;-';
  const roster = write(
    'roster.csv',
    `Identifiant;Nom complet;Statut;Groupe;Note;Note maximale;Dernière modification (travail remis);Dernière modification (note)
Participant 1;Zoé;Remis - Prolongation accordée jusqu’au vendredi 4 décembre 2026, 23:59;${rest}
Participant 2;Luc;Remis - en retard de 1 jour 20 heures;${rest}`,
  );
  const course = write('course.yaml', 'stages: 3\ndeadline: 2026-12-01\ntimezone: UTC\nlate: { percent-per-day: 10 }');
  const { report } = await run({ roster, course });
  expect(classTable(report)).toMatch(/Zoé .* 10 of 100 +Rouge\nLuc .* 8 of 100 +Rouge; days late: 2/);
});

test('an override of one stage gives no mark while the student’s submission is ambiguous', async () => {
  const { run, write, roster } = createClass();
  write('class/Ada/election.ts', 'export const election = { passes: 1 };');
  const course = write('course.yaml', 'stages: 3-4\noverrides: { student: s0044, stage: 3, points: 50, reason: oral }');
  expect((await run({ roster: roster(''), course })).grade).toBe('');
});
