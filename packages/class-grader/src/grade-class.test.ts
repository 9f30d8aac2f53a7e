/** Tests which files of a class are sent to a grader, and what the reports contain. */
import { cpSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryFolder } from '@weekend/system/testing/temporary-folder';
import { type Course, loadCourse } from '@weekend/workshop/marks/course';
import { election, referenceText, submission } from '@weekend/workshop/testing/submissions';
import { workspacePaths } from '@weekend/workshop/workspace/workspace-paths';
import { expect, test, vi } from 'vitest';
import { handInElection } from '../testing/class-command.ts';
import { gradeWithPoints } from '../testing/grades.ts';
import { forFiles } from '../testing/small-class.ts';
import { readClassFolder } from './collect/students.ts';
import { collectClass } from './collect/submission.ts';
import { type ClassOrder, gradeClass } from './grade-class.ts';
import type { SubmissionGrader } from './graders.ts';
import { GraderUnavailable } from './judge-submission.ts';
import { createMarker } from './marking/marker.ts';
import { classCsv } from './report/csv.ts';
import { writeReports } from './report/write.ts';

async function classOf(files: Record<string, string>) {
  const [folder, out] = [temporaryFolder(), temporaryFolder()];
  for (const [student, text] of Object.entries(files)) handInElection(folder, student, text);
  const { students } = await readClassFolder(folder);
  const grader = vi.fn<SubmissionGrader>(async ({ file }) => gradeWithPoints(file, 10));
  const { signal } = new AbortController();
  const grade = async (more: Partial<ClassOrder> = {}) =>
    gradeClass({
      release: '1.0.0',
      submissions: await collectClass(students, [election], out),
      out,
      stages: [election],
      jobs: 1,
      grader,
      signal,
      printLine: () => {},
      ...more,
    });
  return { folder, out, students, grader, grade };
}

test('equal files are graded once, stubs never, and stored results only after a change', async () => {
  const stub = workspacePaths.originalStub(election).replaceAll('\n', '\r\n');
  const { folder, grader, grade } = await classOf({ ada: referenceText, ben: referenceText, cy: stub });
  expect(classCsv(await grade())).toMatch(/ada,10,100.*ben,10,100.*cy,0,100/s);
  await grade();
  expect(grader).toHaveBeenCalledTimes(1);
  await grade({ regrade: true });
  await grade({ seed: 7 });
  handInElection(folder, 'ben', `${referenceText}\n`);
  await grade({ seed: 7 });
  expect(grader.mock.calls.map(([job]) => job.randomOptions.seed)).toEqual([1, 1, 7, 7]);
});

test('a problem of the computer leaves the points blank and is not stored', async () => {
  const { grader, grade } = await classOf({ ada: referenceText });
  grader.mockRejectedValueOnce(new Error('no memory'));
  expect(classCsv(await grade())).toMatch(/ada,,100.*no memory/);
  expect(classCsv(await grade())).toContain('ada,10,100');
});

test('an unavailable grader stops the run, but a running job is still stored', async () => {
  const { grader, grade } = await classOf({ ada: referenceText, ben: `${referenceText};`, cy: `${referenceText};;` });
  grader.mockImplementationOnce(async ({ file }) => {
    // Lets all pending promises continue, so that the second job fails first.
    await new Promise(setImmediate);
    return gradeWithPoints(file, 20);
  });
  grader.mockRejectedValueOnce(new GraderUnavailable('no machine'));
  const printLine = vi.fn();
  await expect(grade({ jobs: 2, printLine })).rejects.toThrow('no machine');
  expect(printLine).toHaveBeenCalledExactlyOnceWith(expect.stringContaining('ada'));
  expect(grader).toHaveBeenCalledTimes(2);
  expect(classCsv(await grade())).toMatch(/ada,20,100.*ben,10,100.*cy,10,100/s);
});

test('a student’s page contains no path, no other student and no reference solution', async () => {
  const text = "export const election = { onNewerTerm() { return '</script><script>'; } };";
  const { out, grader, grade } = await classOf({ abe: `${text}\n`, adalbert: text, ben: text });
  grader.mockRejectedValueOnce(new Error(`${out} is full`));
  const report = await grade();
  await writeReports(report, report, 'class', { out });
  const read = (file: string): string => readFileSync(join(out, file), 'utf8');
  for (const secret of [out, 'adalbert', 'mayVote', 'checkMajority', 'href'])
    expect(read('students/1-abe.html') + read('students/3-ben.html')).not.toContain(secret);
  expect(read('comparisons/3-ben.html')).toMatch(/onNewerTerm<\/th>.*&lt;\/script&gt;.*checkMajority/s);
  expect(read('comparisons/3-ben.html')).not.toContain('<script');
  expect(read('mistakes.html')).toContain('students: 2');
  expect(read('mistakes.html')).not.toContain('adalbert');
});

test('a second report deletes the outdated pages, but not the mentor’s copy of a page', async () => {
  const { out, grade } = await classOf({ ada: referenceText, ben: referenceText });
  const report = await grade();
  await writeReports(report, report, 'class', { out });
  cpSync(join(out, 'students/1-ada.html'), join(out, 'students/1-ada-sent.html'));
  const smaller = { ...report, students: report.students.slice(1), similar: [], likeReference: [] };
  await writeReports(smaller, smaller, 'class', { out });
  expect(readdirSync(join(out, 'students'))).toEqual(['1-ada-sent.html', '1-ben.html']);
  expect(readdirSync(join(out, 'comparisons'))).toEqual(['1-ben.html']);
});

test('Ctrl-C stops collecting and writing after the current student, and keeps the last report', async () => {
  const { out, students, grade } = await classOf({ ada: referenceText, ben: referenceText });
  await expect(collectClass(students, [election], out, AbortSignal.abort())).rejects.toThrow('aborted');
  expect(readdirSync(join(out, 'submissions'))).toEqual(['ada']);
  const report = await grade();
  const empty = { ...report, students: [], mistakes: [], clusters: [], similar: [], likeReference: [] };
  await writeReports(empty, empty, 'class', { out });
  // Like a real signal, this one arrives only if the event loop gets a turn.
  const controller = new AbortController();
  setImmediate(() => controller.abort());
  await expect(writeReports(report, report, 'class', { out }, controller.signal)).rejects.toThrow('aborted');
  expect(readdirSync(join(out, 'students'))).toEqual(['1-ada.html']);
  expect(JSON.parse(readFileSync(join(out, 'class.json'), 'utf8')).students).toEqual([]);
});

test('a rule of the course applies to exactly one student', async () => {
  const { students, grade } = await classOf({
    'Jo Lee_1_assignsubmission_file': referenceText,
    'Jo Lee_2_assignsubmission_file': referenceText,
  });
  const reportFor = async (student: string) => {
    const file = submission(
      `stages: 3\noverrides: { student: ${student}, mark: 7, reason: ill, ${forFiles({ 'election.ts': referenceText })} }`,
      'course.yaml',
    );
    const course = (await loadCourse(file)) as Course;
    const marker = createMarker(students, course);
    return { ...marker.addMarks(await grade(), course), warnings: marker.findings.map(({ text }) => text) };
  };
  expect((await reportFor('2')).students.map(({ mark }) => mark?.value)).toEqual([0, 7]);
  expect((await reportFor('Kim')).warnings).toEqual([expect.stringContaining('line 2')]);
  await expect(reportFor('Lee Jo')).rejects.toThrow(/line 2.*several/);
});
