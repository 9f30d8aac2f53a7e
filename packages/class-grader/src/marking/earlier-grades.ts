/** Finds the grades that a release without `settings.json` has written. */
import { readFileSync } from 'node:fs';
import type { Student } from '../collect/student.ts';
import { finalGrade } from '../report/notes.ts';
import { keyOf, type OwnGrades, scaleGrade } from '../roster/gradebook.ts';
import { matchStudents, splitTeams } from '../roster/match.ts';
import { parseNumber, parseRoster, type Roster } from '../roster/roster.ts';
import { gradebookFile, readLastReport } from './settings.ts';

/** Returns the grades of the folder's gradebook that its report confirms. The others are the teacher's. */
export function readEarlierGrades(out: string, students: readonly Student[]): OwnGrades {
  const gradebook = readGradebook(out);
  if (!gradebook) return {};
  const { people } = matchStudents(splitTeams(students, gradebook), gradebook);
  const rows = Map.groupBy(readLastReport(out)?.students ?? [], ({ student }) => people.get(student));
  const pairs = gradebook.people.flatMap((person) => {
    const written = parseNumber(person.row[gradebook.column] ?? '');
    // A submission can have another name by now.
    const grades = (rows.get(person) ?? rows.get(undefined) ?? []).flatMap((row) => finalGrade(row) ?? []);
    return grades.some((grade) => scaleGrade(grade, person) === written)
      ? [[keyOf(person, gradebook), [String(written)]]]
      : [];
  });
  return Object.fromEntries(pairs);
}

/** Returns `undefined` if the file is missing or damaged. All grades then count as the teacher's. */
function readGradebook(out: string): Roster | undefined {
  try {
    return parseRoster(readFileSync(gradebookFile(out)));
  } catch {
    return undefined;
  }
}
