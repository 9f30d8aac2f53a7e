/** Checks the outcome of one run: each cell is the true grade, the teacher's own, or a listed blank. */
import assert from 'node:assert/strict';
import { type Class, handGradeOf, type Student, studentsOf, trueGrade } from './model.ts';
import { cellOf, type Outcome, rowOf } from './teacher.ts';

interface Expectation {
  stages: readonly string[];
  /** The students who may get a blank although they have a true grade. */
  unclear?: ReadonlySet<number>;
  title?: string;
}

export function expectGrades(given: Class, { lines, table }: Outcome, expected: Expectation): void {
  assert.ok(table, `no gradebook: ${lines.join('\n')}`);
  for (const student of studentsOf(given)) expectGrade(given, student, { lines, table }, expected);
}

function expectGrade(
  given: Class,
  student: Student,
  { lines, table = [] }: Outcome,
  { stages, unclear, title }: Expectation,
): void {
  const [cell, grade] = [cellOf(given, table, student, title), trueGrade(given, student, stages)];
  const context = `student ${student.id}: expected ${grade}, found "${cell}"\n${lines.join('\n')}`;
  const isOverridden = given.hasRules && student.override !== undefined;
  const handGrade = title === undefined && !isOverridden ? handGradeOf(given, student) : '';
  const about = lines.filter((line) => isAbout(line, student)).join('\n');
  if (handGrade !== '') assert.equal(cell.replace(/\.0+$/, ''), handGrade, context);
  else if (grade === undefined || (cell === '' && unclear?.has(student.id))) {
    assert.equal(cell, '', context);
    assert.match(about, /No grade|without a submission/, `the blank is not listed: ${context}`);
  } else assert.ok(cell !== '' && Math.abs(Number(cell) - grade) < 0.011, context);
  if (!given.system.startsWith('moodle')) return;
  assert.ok(rowOf(given, table, student).at(-1)?.startsWith(student.comment), 'the comment is lost');
  if (student.isDraft && student.channel === 'system' && grade !== undefined && !isOverridden)
    assert.match(about, /draft/, `the draft is not listed: ${context}`);
}

export function expectRefusal({ lines, table }: Outcome, wayOut: RegExp): void {
  assert.equal(table, undefined, `a gradebook was written:\n${lines.join('\n')}`);
  assert.match(lines.findLast((line) => line.startsWith('No gradebook')) ?? '', wayOut);
}

const isAbout = (line: string, { name }: Student): boolean => name.split(' ').every((word) => line.includes(word));
