/** Chooses the result format for a teaching system, for `grade --format`. */

import { didYouMean } from '@weekend/messages/did-you-mean';
import { t } from '@weekend/messages/t';
import { UserError } from '@weekend/system/errors';
import { classroomResult } from './classroom.ts';
import { gradescopeResult } from './gradescope.ts';
import type { TestResults } from './milestone-tests.ts';

type GradeFormat = (results: TestResults) => object;

const formats: Record<string, GradeFormat> = { gradescope: gradescopeResult, classroom: classroomResult };

/**
 * Returns the function that creates the result. `name`: the value of `--format`, if it was given. Called before grading, so
 * that a misspelled name is reported immediately.
 */
export function findGradeFormat(name: string | undefined): GradeFormat | undefined {
  if (name === undefined) return undefined;
  const found = Object.entries(formats).find(([each]) => each === name)?.[1];
  const names = Object.keys(formats);
  if (!found)
    throw new UserError(t('grade-no-format', { word: name, meant: didYouMean(name, names), names: names.join(', ') }));
  return found;
}
