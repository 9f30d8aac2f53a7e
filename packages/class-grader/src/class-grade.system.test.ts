/** Tests `weekend class grade` without Docker. Each student gets their own points, whatever the other students submit. */

import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gradeSubmission } from '@weekend/runner/grade/grade-submission';
import { temporaryFolder } from '@weekend/system/testing/temporary-folder';
import { election, referenceText, unwritten } from '@weekend/workshop/testing/submissions';
import { weekend } from '@weekend/workshop/testing/weekend';
import { expect, test } from 'vitest';
import { gradedClass, handInElection, handInLink, stoppedAfter } from '../testing/class-command.ts';
import { firstHandlerOnly } from '../testing/class-of.ts';

const keepsItsVote = firstHandlerOnly.replace('state.votedFor = null;', 'state.votedFor ??= null;');

/** Returns a path for a submissions folder in a new temporary folder. The results are written beside it. */
const classFolder = (): string => join(temporaryFolder(), 'class');

test('each submission gets its points, and the reports contain all of them', async () => {
  const folder = classFolder();
  handInElection(folder, 'ada', firstHandlerOnly);
  handInElection(folder, 'bob', keepsItsVote);
  handInElection(folder, 'cy', 'export const election = {;\n');
  handInElection(folder, 'dan', `throw new Error('nothing works');\n${referenceText}`);
  handInLink(folder, 'eve');
  const { code, points, stdout } = await gradedClass(folder, '--no-docker', '--stage', '03', '--seed', '1');
  expect(code).toBe(1);
  expect(points()).toEqual({
    ada: 10,
    bob: 0,
    cy: 0,
    dan: 0,
    eve: 0,
  });
  const { students } = JSON.parse(stdout);
  expect(students[3].stages[0].grade.problem).toContain('Error: nothing works, at election.ts:1:7');
  expect(students[4].stages[0].why).toContain('election.ts is a symbolic link');
  const bob = students[1].stages[0].grade.milestones.find((each: { passed: boolean }) => !each.passed).failure;
  // The results contain no traces, because each trace has several megabytes and a class has forty students.
  expect(bob).not.toHaveProperty('trace');
  expect(bob.executed[0].lines).toContainEqual(expect.objectContaining({ text: expect.stringContaining('??= null') }));
  expect(bob.replay).toContain(`${folder}-graded/submissions/bob/03-election/election.ts`);

  const out = `${folder}-graded`;
  expect(readdirSync(join(out, 'students'))).toHaveLength(5);
  expect(readFileSync(join(out, 'students/2-bob.html'), 'utf8')).toContain('class="lanes-event lanes-deciding"');
  expect(readFileSync(join(out, 'class.html'), 'utf8')).toContain('bob');
  expect(readFileSync(join(out, 'class.csv'), 'utf8')).toMatch(/^ada,10,100,10,100,".*",10,passed/m);
});

test('after Ctrl-C, the next run continues where grading stopped', async () => {
  const folder = classFolder();
  for (const student of ['ada', 'cy']) handInElection(folder, student, `${unwritten}// ${student}`);
  // The endless loop keeps the grader busy until the signal arrives.
  handInElection(folder, 'bob', `${unwritten}for (;;) {}`);
  await stoppedAfter(1, 'SIGINT', folder, '--no-docker', '--jobs', '1');
  handInElection(folder, 'bob', `${unwritten}// cy`);
  const { stderr, points } = await gradedClass(folder, '--no-docker', '--jobs', '1');
  expect(stderr).toContain('1 of 3 submitted stages are already graded');
  expect(points()).toEqual({ ada: 0, bob: 0, cy: 0 });
});

test.for([
  ['UTF-16', Buffer.from(`\ufeff${firstHandlerOnly}`, 'utf16le')],
  ['Shift_JIS', Buffer.from(`// \x95\x5c\n${firstHandlerOnly}`, 'latin1')],
] as const)('a file in %s passes at home, as it does in class', async ([, bytes]) => {
  const file = join(temporaryFolder(), 'election.ts');
  writeFileSync(file, bytes);
  const { passed } = await gradeSubmission({ stage: election, file, milestone: election.milestones[0]?.id });
  expect(passed).toBe(true);
});

test('a large class shows its progress, and the last screen has the counts, the actions and the report', async () => {
  const folder = classFolder();
  for (let i = 100; i < 200; i++) mkdirSync(join(folder, `s${i}`), { recursive: true });
  const { stdout, stderr } = await weekend('class', 'grade', folder, '--no-docker', '--stage', 'election');
  expect(stderr).toMatch(/Collecting the submissions: 100\/100.*pages: 100\/100/s);
  expect(
    stdout
      .match(/.{1,80}|^$/gm)
      ?.slice(-24)
      .join('\n'),
  ).toMatch(/Submissions: 100\n.*your action: 100\n {2}No grade: 100\n.*these files:/s);
  expect(stdout.trim().split('\n').at(-3)).toBe(`  ${folder}-graded/class.html`);
});

test('an empty folder ends with one sentence and exit code 2', async () => {
  const { code, stderr } = await weekend('class', 'grade', temporaryFolder(), '--no-docker');
  expect([code, stderr]).toEqual([
    2,
    expect.stringContaining('Expected: a folder, an archive or a file for each student'),
  ]);
});

test.each(['submissions', '.'])(
  'reports are never written into the folder of the submissions (%s of --out)',
  async (outputFolder) => {
    const out = temporaryFolder();
    handInElection(join(out, outputFolder), 'ada', unwritten);
    const { code, stderr } = await weekend('class', 'grade', join(out, outputFolder), '--out', out, '--no-docker');
    expect([code, stderr]).toEqual([2, expect.stringContaining('contains the submissions in')]);
  },
);

test('warnings say that the code must be trusted without Docker, and that a flag needs a roster', async () => {
  const folder = classFolder();
  mkdirSync(folder);
  handInLink(folder, 'eve');
  const { stderr } = await gradedClass(folder, '--no-docker', '--replace-grades');
  expect(stderr).toContain('Do this only with code that you trust.');
  expect(stderr).toContain('--replace-grades has no effect without --roster.');
  expect(stderr).not.toContain('export the roster again');
});

test('a run that writes a gradebook says to export the roster again after the upload', async () => {
  const folder = classFolder();
  mkdirSync(join(folder, 'eve'), { recursive: true });
  const roster = join(temporaryFolder(), 'roster.csv');
  writeFileSync(roster, 'Name,Login\nEve,eve');
  const { stderr } = await gradedClass(folder, '--no-docker', '--stage', '03', '--roster', roster);
  expect(stderr).toContain('After you upload gradebook.csv, export the roster again');
});
