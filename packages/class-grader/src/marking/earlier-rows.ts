/** Finds the students of the last run in this one. A label is not enough: it changes when a classmate of the same name hands in. */
import type { StudentRow } from '../report/document.ts';

export type RowIdentity = Pick<StudentRow, 'handIn' | 'id' | 'name' | 'student'>;

/** Returns the earlier row of each student who had one. */
export function findEarlierRows<Earlier extends RowIdentity>(
  rows: readonly StudentRow[],
  last: readonly Earlier[],
): Map<StudentRow, Earlier> {
  const found = new Map<StudentRow, Earlier>();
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

const haveOtherNumbers = (a: RowIdentity, b: RowIdentity): boolean =>
  a.id !== undefined && b.id !== undefined && a.id !== b.id;
