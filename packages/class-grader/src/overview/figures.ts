/** Calculates the figures with which the report of a class begins, and the terminal's output ends. */
import { roundMark } from '@weekend/workshop/marks/mark';
import type { ClassReport, Points } from '../report/document.ts';
import { finalGrade } from '../report/notes.ts';

export interface Distribution {
  median: Points;
  /** One bar for each tenth of the scale, and a last one for the highest mark. */
  bars: readonly { from: number; count: number }[];
}

/** Counts the marks. Leaves out blanks, and returns `undefined` if there is no grade. */
export function distributionOf({ students }: ClassReport): Distribution | undefined {
  const grades = students.flatMap((row) => finalGrade(row) ?? []).sort((a, b) => a.earned - b.earned);
  const [lower, upper] = [Math.floor, Math.ceil].map((round) => grades[round((grades.length - 1) / 2)]);
  if (!lower || !upper) return undefined;
  const { possible } = lower;
  const bounds = Array.from({ length: 11 }, (_, i) => roundMark((i * possible) / 10));
  const byBar = Map.groupBy(grades, ({ earned }) => bounds.findLastIndex((from) => earned >= from));
  return {
    median: { earned: roundMark((lower.earned + upper.earned) / 2), possible },
    bars: bounds.map((from, i) => ({ from, count: byBar.get(i)?.length ?? 0 })),
  };
}

/** Counts the students in the list of similar code, which names a team instead of its members. */
export function countSimilar({ students, similar, likeReference }: ClassReport): number {
  const named = new Set([...similar.flatMap((pair) => pair.students), ...likeReference.map(({ student }) => student)]);
  return students.filter(({ team, student }) => named.has(team ?? student)).length;
}
