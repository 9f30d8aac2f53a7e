/** Plays generated terms, and checks the gradebook after each run. */
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { play } from './events.ts';
import { expectGrades } from './expectations.ts';
import { rosterOf } from './files.ts';
import { type Class, handGradeOf, studentsOf, type Term, terms } from './model.ts';
import { cellOf, Teacher } from './teacher.ts';

/** Throws an error with a term that breaks a rule: the smallest one, or with `endOnFailure` the first. */
export const checkTerms = (parameters: Pick<fc.Parameters, 'numRuns' | 'seed' | 'endOnFailure'>): Promise<void> =>
  fc.assert(fc.asyncProperty(terms, checkTerm), parameters);

async function checkTerm(term: Term): Promise<void> {
  const given: Class = { ...term, percentPerDay: 10 };
  fc.pre(studentsOf(given).some(({ channel, hasTwoSolutions }) => channel === 'system' && !hasTwoSolutions));
  const root = mkdtempSync(join(tmpdir(), 'weekend-generated-'));
  try {
    // The true grade of a student does not depend on a classmate.
    await gradeFirst(new Teacher(join(root, 'larger'), { ...given, students: [...given.students, given.classmate] }));
    const teacher = new Teacher(join(root, 'term'), given);
    await gradeFirst(teacher);
    const progress = { teacher, stages: given.stages, unclear: new Set<number>() };
    for (const event of term.events) await play(event, progress);
  } finally {
    rmSync(root, { recursive: true, force: true });
  }
}

async function gradeFirst(teacher: Teacher): Promise<void> {
  const { given } = teacher;
  const first = await teacher.grade(teacher.options());
  expectGrades(given, first, given);
  teacher.upload(first);
  const exported = rosterOf(given, (student) => cellOf(first.table ?? [], student) ?? handGradeOf(given, student));
  const second = await teacher.grade(teacher.options(exported));
  assert.deepEqual(
    second.table,
    given.system === 'list' ? first.table : first.table?.slice(0, given.system === 'canvas' ? 2 : 1),
    'a second run changes the gradebook',
  );
  assert.doesNotMatch(second.lines.join('\n'), /gradebook (gets|changes)|in the last run, now/);
}
