/** Adds a student's name, labels and mark to their row of the report. */
import type { Course } from '@weekend/workshop/marks/course';
import type { HandIn } from '@weekend/workshop/marks/mark';
import type { StudentRow } from '../report/document.ts';
import { detailsOf, type Roster, uniqueName } from '../roster/roster.ts';
import type { Identity } from './identities.ts';
import { decideMark } from './questions.ts';

/** Without `rules`, removes the total. */
export function markRow(
  { points, ...row }: StudentRow,
  { student, person, mayHaveWork, handIn }: Identity & { handIn: HandIn },
  rules: Course | undefined,
  roster: Roster | undefined,
): StudentRow {
  const isAbsent = student?.handIns.length === 0 && !mayHaveWork;
  return {
    ...row,
    ...(roster && person && { name: uniqueName(person, roster), ...detailsOf(person, roster) }),
    ...(student?.handIns[0] && { handIn: student.handIns[0].item.name }),
    ...(person?.isLate && { late: true }),
    ...(person?.isDraft && student?.system === 'moodle' && { draft: true }),
    ...(rules && points && { points, ...decideMark(rules, { row, isAbsent, handIn }) }),
  };
}
