/** Compares a run with the earlier ones: what the teacher must confirm, and which marks have changed. It never changes a mark. */

import { defaultRandomOptions } from '@weekend/grading';
import { t } from '@weekend/messages/t';
import { findMentorFile } from '@weekend/workshop/marks/course';
import type { ClassReport, StudentRow } from '../report/document.ts';
import { finalGrade, nameOf } from '../report/notes.ts';
import { assignmentTitle } from '../roster/columns.ts';
import { type Calculation, calculationOf, describeDifferences } from './calculation.ts';
import { findEarlierRows } from './earlier-rows.ts';
import type { Plan } from './plan.ts';
import type { Settings } from './settings.ts';

/** Returns the name of the assignment that gets the grades, if it is clear. */
export const columnOf = (roster: Plan['roster']): string | undefined =>
  roster && !roster.rivals?.length ? (roster.title ?? assignmentTitle) : undefined;

/** Returns what the later runs compare themselves with. */
export function recordCalculation({ settings, earlier, roster }: Plan, calculation: Calculation): Settings {
  const column = columnOf(roster);
  return {
    course: settings.course,
    seed: settings.seed,
    calculation,
    ...(column !== undefined && { columns: { ...earlier.columns, [column]: calculation } }),
  };
}

/** Returns the reasons why the teacher must confirm this run before it writes a gradebook. */
export function describeUnconfirmed(plan: Plan, calculation: Calculation | undefined): string[] {
  const { earlier, course, roster, options } = plan;
  if (calculation && options.newCalculation) return [];
  if (course?.isEmpty && !earlier.calculation) return [t('class-empty-course', { file: course.file })];

  const differences = calculation ? describeDifferences(findEarlierCalculation(plan), calculation).join('; ') : '';
  const reasons = [
    ...(differences ? [t('class-other-calculation', { differences })] : []),
    ...(hasOtherFlags(plan) ? [t('class-other-flags', { flags: formatFlags(earlier) })] : []),
  ];
  if (reasons.length === 0) return [];
  const why = [...reasons, ...(calculation ? [t('class-confirm-calculation')] : [])].join(' ');
  return [roster && calculation ? t('course-no-gradebook', { why }) : why];
}

/** Results of earlier releases can have grades without their calculation. Unless they say otherwise, they counted all milestones. */
function findEarlierCalculation({ earlier, rules, roster }: Plan): Calculation {
  const stored = earlier.columns?.[columnOf(roster) ?? ''] ?? earlier.calculation;
  if (stored) return { milestones: 'all', ...stored };
  const hasGrades = Object.keys(earlier.ownGrades ?? {}).length > 0;
  return hasGrades ? { ...(rules && calculationOf(rules)), milestones: 'all', mainPaths: '' } : {};
}

/** A first course is no other flag, because the calculation shows what it changes. Neither is a new private file beside the course. */
function hasOtherFlags({ earlier, settings, stages }: Plan): boolean {
  const hasOtherCourse = earlier.course !== undefined && findMentorFile(earlier.course) !== settings.course;
  const hasOtherSeed = earlier.seed !== undefined && earlier.seed !== settings.seed;
  const omitsStages = earlier.calculation !== undefined && stages.length === 0;
  return hasOtherCourse || hasOtherSeed || omitsStages;
}

function formatFlags({ course, calculation, seed = defaultRandomOptions.seed }: Settings): string {
  const stages = calculation?.stages ? [`--stage ${calculation.stages.replaceAll(',', '')}`] : [];
  const rules = course === undefined ? stages : [`--course ${/^[\w./-]+$/.test(course) ? course : `"${course}"`}`];
  return [...rules, `--seed ${seed}`].join(' ');
}

/** Returns one line for each student whose mark differs from that of the last run. A run without marks has nothing to compare. */
export function describeNewMarks(last: readonly StudentRow[], { students }: ClassReport): string[] {
  if (![last, students].every((rows) => rows.some(({ points }) => points))) return [];

  const rows = new Map([...findEarlierRows(students, last)].map(([row, earlier]) => [earlier, row]));
  return last.flatMap((earlier) => {
    const row = rows.get(earlier);
    const [before = '', after = ''] = [earlier, row].map((each) => {
      const grade = each && finalGrade(each);
      return grade ? t('class-of', grade) : t('class-no-grade');
    });
    return before === after ? [] : [t('class-mark-changed', { name: nameOf(row ?? earlier), before, after })];
  });
}

const maxFirstGrades = 5;

/** Replaces the lines about many first grades by their count, because they would hide the other changes. A first run omits them. */
export function summarizeFirstGrades(
  changes: readonly string[],
  lastRows: readonly StudentRow[],
  first: readonly string[] = [],
): readonly string[] {
  const others = changes.filter((line) => !first.includes(line));
  if (lastRows.length === 0) return others;
  return first.length > maxFirstGrades ? [t('roster-many-new', { count: first.length }), ...others] : changes;
}
