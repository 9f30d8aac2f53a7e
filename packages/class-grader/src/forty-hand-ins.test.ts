/**
 * Forty students submit the same solution of the election stage, each in a different way, for example in an archive or
 * with a changed file name. The grader must receive the same code from all of them.
 */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { join } from 'node:path';
import { withoutComments } from '@weekend/workshop/code/tokens';
import { election, referenceText } from '@weekend/workshop/testing/submissions';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { fortyHandIns, type HandInForm, writeHandIns } from '../testing/forty-hand-ins.ts';
import { gradeWithPoints } from '../testing/grades.ts';
import { readClassFolder } from './collect/students.ts';
import { collectClass } from './collect/submission.ts';
import { gradeClass } from './grade-class.ts';
import type { SubmissionGrader } from './graders.ts';
import { classPage } from './report/class-page.ts';
import { classCsv } from './report/csv.ts';
import type { ClassReport } from './report/document.ts';

const points = 5;

const codeOf = (text: string): string => withoutComments(text).replaceAll(/\s+/g, ' ').trim();

const grader: SubmissionGrader = async ({ file }) =>
  gradeWithPoints(file, codeOf(readFileSync(file, 'utf8')) === codeOf(referenceText) ? points : 0);

const temp = mkdtempSync(join(tmpdir(), 'forty-hand-ins-'));
let forms: readonly HandInForm[];
let ignored: readonly string[];
let report: ClassReport;

beforeAll(async () => {
  forms = await fortyHandIns();
  const folder = join(temp, 'class');
  writeHandIns(folder, forms);
  const submissions = await readClassFolder(folder);
  ignored = submissions.ignored;
  report = await gradeClass({
    release: '1.0.0',
    submissions: await collectClass(submissions.students, [election], join(temp, 'graded')),
    out: join(temp, 'graded'),
    stages: [election],
    jobs: availableParallelism(),
    grader,
    signal: new AbortController().signal,
    printLine: () => {},
  });
});

afterAll(() => rmSync(temp, { recursive: true, force: true }));

test('forty hand-ins in forty forms get correct grades, and other files are no students', () => {
  expect(forms).toHaveLength(40);
  const earned = Object.fromEntries(report.students.map((each) => [each.student, each.points?.earned]));
  expect(earned).toEqual(Object.fromEntries(forms.map(({ student, ungraded }) => [student, ungraded ? 0 : points])));
  expect(ignored).toEqual(['grades.csv', 'roster.xlsx']);
});

test('the reports name the graded version, and leave blank what was not graded, with the reason', () => {
  const csv = classCsv(report);
  expect(csv.startsWith('\ufeffstudent,')).toBe(true);
  const lines = Object.fromEntries(csv.split('\r\n').map((line) => [line.split(',')[0], line]));
  expect(lines['stub-beside-download']).toMatch(/,5,.*graded election \(1\)\.ts, not election\.ts/);
  expect(lines['old-and-new']).toMatch(/,5,.*graded final\/election\.ts, not old\/03-election\/election\.ts/);
  for (const { student, ungraded } of forms.filter((form) => form.ungraded)) {
    expect(lines[student]).toMatch(new RegExp(`^${student},,`));
    expect(lines[student]).toMatch(ungraded as RegExp);
    expect(classPage(report, 'class', () => '')).toMatch(ungraded as RegExp);
  }
});
