/** Calls a student's function that returns a result and sends no messages. */

import { copyPlainData, findDifference } from '@weekend/protocol';
import { startRun } from '@weekend/protocol/execution';
import { StageError } from '../stage-errors.ts';
import { failure } from './check.ts';

/**
 * Calls a function of the student and returns its result. The function must not change its arguments, which `given` contains by
 * name.
 */
export function callChecker<Given, Answer>(name: string, given: Given, call: (given: Given) => Answer): Answer {
  startRun();
  const own = copyPlainData(given);
  let answer: Answer;
  try {
    answer = call(own);
  } catch (error) {
    throw new StageError(error);
  }
  const path = findDifference(given, own, '');
  if (path !== undefined) throw failure('argument-changed', { name, path: path.slice(1) });
  return answer;
}
