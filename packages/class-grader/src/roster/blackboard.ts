/**
 * Reads the grade file of Blackboard. A grade column has a name such as `Quiz [Total Pts: 20 Score] |4711`. On
 * upload, Blackboard finds the column by this number. A column without one becomes a new text column, which no total includes.
 */
import { t } from '@weekend/messages/t';
import type { Assignment } from './columns.ts';
import type { Row } from './parse-csv.ts';

const gradeColumn = /^(?<title>.*?)\s*(?:\[(?<format>[^[\]]*)\]\s*)?\|\d+$/;

/** Returns the grade columns. The columns before them describe the student. Returns none for another table. */
export function findBlackboardColumns(head: Row): Assignment[] {
  const grades = head.flatMap((cell, index) => {
    const title = gradeColumn.exec(cell)?.groups?.title;
    return title === undefined ? [] : [{ index, title }];
  });
  return grades[0]?.index ? grades : [];
}

/** Returns the highest grade of a column, or 0 for a text column. Throws an `Error` if the column shows no points. */
export function blackboardMaximum(header: string): number {
  const { title = '', format = '' } = gradeColumn.exec(header)?.groups ?? {};
  const maximum = /^Total Pts: (\d+(?:,\d{3})*(?:\.\d\d?)?)(?: Score| Text)?$/.exec(format)?.[1];
  if (maximum === undefined) throw new Error(t('roster-blackboard-column', { column: title }));
  return Number(maximum.replaceAll(',', ''));
}
