/** Finds the students of the last run in this one. A label is not enough: it changes when a classmate of the same name submits. */
import type { StudentRow } from '../report/document.ts';

/** Returns the earlier row of each student who had one. */
export function findEarlierRows(rows: readonly StudentRow[], last: readonly StudentRow[]): Map<StudentRow, StudentRow> {
  const found = new Map<StudentRow, StudentRow>();
  const remaining = new Set(last);
  for (const key of ['handIn', 'id', 'name', 'student'] as const) {
    const candidates = Map.groupBy(remaining, (row): string | undefined => row[key]);
    const open = rows.filter((row) => !found.has(row) && row[key] !== undefined);
    for (const [value, [row, twin]] of Map.groupBy(open, (each) => each[key])) {
      const [earlier, other] = candidates.get(value) ?? [];
      if (!row || !earlier || twin || other || haveOtherNumbers(row, earlier)) continue;
      found.set(row, earlier);
      remaining.delete(earlier);
    }
  }
  return found;
}

const haveOtherNumbers = (a: StudentRow, b: StudentRow): boolean =>
  a.id !== undefined && b.id !== undefined && a.id !== b.id;
