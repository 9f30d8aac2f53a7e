/** The two kinds of errors from a stage: a part that is not written yet, and an error in the code. */
import { NotWritten } from '@weekend/protocol';
import { callsOfRun } from '@weekend/protocol/execution';
import type { FailureReport } from './suite.ts';

/** Also checks the name of the error, because a submission may have loaded its own copy of the class `NotWritten`. */
export function isNotWritten(error: unknown): error is NotWritten {
  return error instanceof NotWritten || (error instanceof Error && error.name === 'NotWritten');
}

/** An error that the stage threw (`cause`), with the events that lead to it. */
export class StageError extends Error {
  override name = 'StageError';
  readonly report: FailureReport;

  constructor(cause: unknown, report: FailureReport = { story: [] }) {
    super('the stage threw', { cause });
    const calls = callsOfRun();
    this.report = { ...(calls && { calls }), ...report };
  }
}

/** Calls the student's code, and wraps its error in a `StageError`. `report` describes the call if it throws. */
export function runStageCode<Result>(call: () => Result, report?: () => FailureReport): Result {
  try {
    return call();
  } catch (error) {
    throw new StageError(error, report?.());
  }
}
