/**
 * Reads the grade file of Blackboard. A grade column has a name such as `Quiz [Total Pts: 20 Score] |4711`. On
 * upload, Blackboard finds the column by this number. A column without one becomes a new text column, which no total includes.
 */
import { t } from '@weekend/messages/t';
import { assignmentTitle, plainName } from './columns.ts';
import type { Row } from './parse-csv.ts';

export interface BlackboardColumns {
  /** The columns before this one describe the student. */
  firstGrade: number;
  /** The column of this course, if it exists. A text column has the maximum 0. */
  target?: { index: number; maximum: number };
}

const gradeColumn = /^(?<name>.*?)\s*(?:\[(?<format>[^[\]]*)\]\s*)?\|\d+$/;

/** Returns `undefined` for another table. Throws an `Error` if the course's column cannot be filled. */
export function findBlackboardColumns(head: Row): BlackboardColumns | undefined {
  const grades = head.flatMap((cell, index) => {
    const { name, format = '' } = gradeColumn.exec(cell)?.groups ?? {};
    return name === undefined ? [] : [{ index, name, format }];
  });
  const firstGrade = grades[0]?.index;
  if (!firstGrade) return undefined;
  const [own, duplicate] = grades.filter(({ name }) => plainName(name) === plainName(assignmentTitle));
  if (!own) return { firstGrade };
  const maximum = /^Total Pts: (\d+(?:,\d{3})*(?:\.\d\d?)?)(?: Score| Text)?$/.exec(own.format)?.[1];
  if (duplicate || maximum === undefined) throw new Error(t('roster-blackboard-column', { column: assignmentTitle }));
  return { firstGrade, target: { index: own.index, maximum: Number(maximum.replaceAll(',', '')) } };
}
