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
