/** Checks the outcome of one run: an empty cell gets the true grade, and any other stays as it was. Each blank and each difference is listed. */
import assert from 'node:assert/strict';
import { type Class, type Student, studentsOf, trueGrade } from './model.ts';
import { cellOf, type Outcome } from './teacher.ts';

interface Expectation {
  stages: readonly string[];
  /** The students who may get a blank although they have a true grade. */
  unclear?: ReadonlySet<number>;
  title?: string;
}

export function expectGrades(given: Class, outcome: Outcome, expected: Expectation): void {
  assert.ok(outcome.table, `no gradebook: ${outcome.lines.join('\n')}`);
  for (const student of studentsOf(given)) expectGrade(given, student, outcome, expected);
}

function expectGrade(given: Class, student: Student, outcome: Outcome, { stages, unclear, title }: Expectation): void {
  const { lines, table = [], exported } = outcome;
  const [cell, grade] = [cellOf(table, student, title), trueGrade(given, student, stages)];
  const context = `student ${student.id}: expected ${grade}, found "${cell}"\n${lines.join('\n')}`;
  const isOverridden = given.hasRules && student.override !== undefined;
  const about = lines.filter((line) => isAbout(line, student)).join('\n');
  const before = cellOf(exported, student, title) ?? '';
  // A learning system gets no row without a new grade, and a list keeps its cell.
  const unchanged = given.system === 'list' ? before : undefined;
  const isTrue = showsGrade(given, student, { before, cell, lines }, grade);
  const isBlank = grade === undefined || (!isTrue && unclear?.has(student.id));

  if (isBlank || before !== '') assert.equal(cell, unchanged, context);
  if (isBlank) assert.match(about, /No grade|without a submission|has no grade/, `the blank is not listed: ${context}`);
  else assert.ok(isTrue, context);
  if (!given.system.startsWith('moodle')) return;
  assert.doesNotMatch(table[0]?.join() ?? '', /comments/, 'the upload would replace the comments');
  // A student without a grade is listed with the open question, and the run that gives the grade lists the draft.
  if (student.isDraft && student.channel === 'system' && !isBlank && !isOverridden)
    assert.match(about, /draft/, `the draft is not listed: ${context}`);
}

export function expectRefusal({ lines, table }: Outcome, wayOut: RegExp): void {
  assert.equal(table, undefined, `a gradebook was written:\n${lines.join('\n')}`);
  assert.match(lines.findLast((line) => line.startsWith('No gradebook')) ?? '', wayOut);
}

/** Returns whether the grade is in the upload, in the roster, or in the line that offers to replace the roster's. */
function showsGrade(
  given: Class,
  { number, login }: Student,
  { before, cell, lines }: { before: string; cell: string | undefined; lines: readonly string[] },
  grade: number | undefined,
): boolean {
  if (before === '') return isGrade(cell, grade);
  const line = lines.find((each) => [number, login].some((key) => each.includes(`--replace-grade ${key}`)));
  return line
    ? isGrade(/calculated grade is ([\d.]+)\. /.exec(line)?.[1], grade)
    : isGrade(before, grade, roundingOf(given));
}

/** Returns by how much an exported grade can differ from the stored one. */
const roundingOf = ({ system, decimals }: Class): number => (system.startsWith('moodle') ? 0.5 / 10 ** decimals : 0);

const isGrade = (cell: string | undefined, grade: number | undefined, rounding = 0): boolean =>
  grade !== undefined && cell !== '' && Math.abs(Number(cell) - grade) < 0.011 + rounding;

const isAbout = (line: string, { name }: Student): boolean => name.split(' ').every((word) => line.includes(word));
