/** Runs the scenarios of the stages with async functions (01 and 06), and turns their errors into reports. */

import { allCoroutinesBlocked } from '@weekend/concurrency';
import { CheckFailed } from './check.ts';
import { contractFailure } from './failures/contract-violation.ts';
import { collapseRounds, maxEventLines, shortenTrace, withoutNumbers } from './failures/shorten-trace.ts';
import { failureDetails } from './run.ts';
import { isNotWritten, StageError } from './stage-errors.ts';
import type { EventLine, FailureReport, MilestoneTest, RandomOptions, TestEnvironment } from './suite.ts';

export interface AsyncScenario {
  /** Returns the events that led to the failure. */
  report(failed?: CheckFailed): FailureReport;
  /** Returns the error to report, if the thrown one is only its consequence. */
  causeOf?(thrown: unknown): unknown;
}

export type CallStatus<T> = { kind: 'running' } | Settled<T>;
export type Settled<T> = { kind: 'done'; value: T } | { kind: 'failed'; error: unknown };

/** Calls an async function, and passes its result to `onSettled`. An error before its first `await` counts as a rejection. */
export function watchCall<T>(call: () => Promise<T>, onSettled: (status: Settled<T>) => void): void {
  void (async () => call())().then(
    (value) => onSettled({ kind: 'done', value }),
    (error) => onSettled({ kind: 'failed', error }),
  );
}

/** Returns the failure of `act`, or nothing. An unhandled rejection is a failure too, because Node.js would end the process. */
export async function runAsyncScenario(
  environment: TestEnvironment,
  scenario: AsyncScenario,
  act: () => Promise<void>,
) {
  environment.failures();
  try {
    await act();
    await allCoroutinesBlocked();
    const rejections = environment.failures();
    if (rejections.length === 0) return undefined;
    const [first] = rejections;
    throw isNotWritten(first)
      ? new StageError(first)
      : contractFailure('unhandled-rejection', { error: describeError(first) });
  } catch (thrown) {
    await allCoroutinesBlocked();
    const unwritten = environment.failures().find(isNotWritten);
    const error = unwritten ? new StageError(unwritten) : (scenario.causeOf?.(thrown) ?? thrown);
    if (error instanceof CheckFailed) return { ...failureDetails(error), ...scenario.report(error) };
    throw error instanceof StageError && !isNotWritten(error.cause)
      ? new StageError(error.cause, scenario.report())
      : error;
  }
}

/** Returns, for example, `TypeError: x is undefined`. Leaves out the name of a plain `Error` and of the grader's errors. */
function describeError(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  return ['Error', 'ExpectedError'].includes(error.name) ? error.message : `${error.name}: ${error.message}`;
}

/** Returns a test that runs the given tests in order, and reports the first failure. */
export const inOrder =
  <Stage>(tests: (randomOptions: RandomOptions) => readonly MilestoneTest<Stage>[]): MilestoneTest<Stage> =>
  async (stage, randomOptions, environment) => {
    for (const test of tests(randomOptions)) {
      const broken = await test(stage, randomOptions, environment);
      if (broken) return broken;
    }
    return undefined;
  };

/** In a longer list of events, repeated rounds are left out. */
const maxFullEvents = 12;

/** Returns the events that the report shows. The event with the text `kept` always stays, and gets `role`. */
export function toEvents(
  lines: readonly string[],
  kept?: string,
  kindOf = withoutNumbers,
  role: EventLine['role'] = 'deciding',
): EventLine[] {
  const kinds = lines.map((text) => ({ text, kind: text === kept ? text : kindOf(text) }));
  const shown = shortenTrace(lines.length > maxFullEvents ? collapseRounds(kinds) : lines, maxEventLines, kept);
  const marked = kept === undefined ? -1 : shown.lastIndexOf(kept);
  return shown.map((text, i) => ({ text, ...(i === marked && { role }) }));
}
