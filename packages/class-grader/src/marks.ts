/** Applies the roster and the rules of `course.yaml` to the students of a class. */

import { t } from '@weekend/messages/t';
import { UserError } from '@weekend/workshop/errors';
import type { Course } from '@weekend/workshop/marks/course';
import { calculateMark, type HandIn, passedMilestones, type Work } from '@weekend/workshop/marks/mark';
import { parseSubmissionTime } from '@weekend/workshop/marks/time';
import type { Student } from './collect/students.ts';
import type { ClassReport, StudentRow } from './report/document.ts';
import { isEmpty } from './report/notes.ts';
import { describeUnmatched, fillGradebook } from './roster/gradebook.ts';
import { keysOf, type Matching, matchStudents, normalizeKey, spellingsOf } from './roster/match.ts';
import type { Roster } from './roster/roster.ts';

/** Adds marks and warnings to a report, and fills the roster. */
type Marker = (graded: ClassReport) => { report: ClassReport; gradebook: string | undefined };

/** Matches the students at once, so that a mistake is reported before grading starts. */
export function createMarker(students: readonly Student[], course: Course | undefined, roster?: Roster): Marker {
  const matching = roster && matchStudents(students, roster);
  const marks = course && applyCourse(course, students, roster, matching);
  const warnings = [...(roster && matching ? describeUnmatched(roster, matching) : []), ...(marks?.warnings ?? [])];
  return (graded) => {
    const rows = (marks?.addMarks(graded) ?? graded).students.map(
      (row): StudentRow => (matching?.people.get(row.student)?.isLate ? { ...row, late: true } : row),
    );
    const report = { ...graded, students: rows, warnings };
    return { report, gradebook: roster && matching && fillGradebook(report, roster, matching) };
  };
}

interface CourseMarks {
  /** One sentence for each rule that applies to no submission. */
  warnings: readonly string[];
  addMarks(report: ClassReport): ClassReport;
}

/** Finds the student of each rule. Throws a `UserError` if a name can mean several students. */
function applyCourse(course: Course, students: readonly Student[], roster?: Roster, matching?: Matching): CourseMarks {
  const { file } = course;
  const owners = new Map<string, Student | undefined>();
  const warnings: string[] = [];
  const identities = identitiesOf(students, roster, matching);
  for (const { student, line } of [...course.extensions, ...course.overrides]) {
    const withKey = identities.filter(({ keys }) => keys.includes(normalizeKey(student)));
    const spellings = spellingsOf(student);
    const withName = identities.filter(({ names }) => names.some((name) => spellings.includes(name)));
    const [found, other] = withKey.length > 0 ? withKey : withName;
    if (other) throw new UserError(t('course-mistake', { file, line, why: t('course-ambiguous', { student }) }));
    if (!found?.student) warnings.push(t('course-unused', { file, line, student }));
    owners.set(student, found?.student);
  }
  const handIns = new Map(
    students.map((student): [string, HandIn] => {
      const person = matching?.people.get(student.name);
      const at = parseSubmissionTime(student.submitted ?? person?.submitted ?? '', course.timezone);
      return [
        student.name,
        { at, isLate: student.late ?? person?.isLate, isStudent: (name) => owners.get(name) === student },
      ];
    }),
  );
  const addMarks = (report: ClassReport): ClassReport => ({
    ...report,
    students: report.students.map((row) => ({
      ...row,
      mark: calculateMark(course, { passed: passedOf(row, report), handIn: handIns.get(row.student) }),
    })),
  });
  return { warnings, addMarks };
}

interface Identity {
  /** Missing for a person without a submission. */
  student?: Student;
  keys: readonly string[];
  names: readonly string[];
}

function identitiesOf(students: readonly Student[], roster?: Roster, matching?: Matching): Identity[] {
  const matched = new Set(matching?.people.values());
  const absent = (roster?.people ?? []).filter((person) => !matched.has(person));
  return [
    ...students.map((student) => {
      const person = matching?.people.get(student.name);
      const names = [student.name, ...student.labels, ...(person ? [person.name] : [])].flatMap(spellingsOf);
      return { student, keys: [student.id ?? '', ...(person ? keysOf(person) : [])], names };
    }),
    ...absent.map((person) => ({ keys: keysOf(person), names: spellingsOf(person.name) })),
  ];
}

const passedOf = (row: StudentRow, { stages }: ClassReport): Work['passed'] =>
  new Map(
    stages.map(({ stage }): [string, string[] | 'not-graded'] => {
      const result = row.stages.find((each) => each.stage === stage);
      if (result?.kind === 'graded') return [stage, passedMilestones(result.grade)];
      return [stage, result?.kind === 'missing' && row.refused === undefined && !isEmpty(row) ? [] : 'not-graded'];
    }),
  );
