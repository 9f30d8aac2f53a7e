/** Checks the outcome of one run: each cell is the true grade, the teacher's own, or is listed and stays as it was. */
import assert from 'node:assert/strict';
import { type Class, handGradeOf, type Student, studentsOf, trueGrade } from './model.ts';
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
  const handGrade = title === undefined ? handGradeOf(given, student) : '';
  const about = lines.filter((line) => isAbout(line, student)).join('\n');
  // A learning system gets no row without a grade, and a list keeps its cell.
  const unchanged = given.system === 'list' ? cellOf(exported, student, title) : undefined;
  const isTrue =
    isGrade(findShownCell(given, student, outcome, cell), grade) ||
    (cell === unchanged && isGrade(findRoundedGrade(student, outcome, title), grade));
  const isBlank = grade === undefined || (!isTrue && unclear?.has(student.id));
  if (handGrade !== '') assert.ok(cell === unchanged || cell?.replace(/\.0+$/, '') === handGrade, context);
  else if (isBlank) {
    assert.equal(cell, unchanged, context);
    assert.match(about, /No grade|without a submission/, `the blank is not listed: ${context}`);
  } else assert.ok(isTrue, context);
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

/** Returns the cell after the upload. Moodle gets no row for a grade that it already has. */
const findShownCell = (given: Class, student: Student, { exported }: Outcome, cell?: string): string | undefined =>
  cell ?? (given.system.startsWith('moodle') ? cellOf(exported, student) : undefined);

/** Returns the uploaded grade if the roster rounds it. Such a cell may be the teacher's, so it stays while this grade is true. */
function findRoundedGrade(student: Student, { uploaded, exported }: Outcome, title?: string): string | undefined {
  const exact = title === undefined ? uploaded.get(student.id) : undefined;
  return Number(exact) === Number(cellOf(exported, student)) ? undefined : exact;
}

const isGrade = (cell: string | undefined, grade: number | undefined): boolean =>
  grade !== undefined && cell !== '' && Math.abs(Number(cell) - grade) < 0.011;

const isAbout = (line: string, { name }: Student): boolean => name.split(' ').every((word) => line.includes(word));
