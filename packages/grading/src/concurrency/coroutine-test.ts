/** Runs coroutines of the student, watches them, and records what happens. The recorded events are the trace of a failure. */

import { allCoroutinesBlocked, BusyWaitError } from '@weekend/concurrency';
import { startRun } from '@weekend/protocol/execution';
import { CheckFailed } from '../check.ts';
import { failureDetails } from '../run.ts';
import { isNotWritten, StageError } from '../stage-errors.ts';
import type { RuleViolation, TestEnvironment } from '../suite.ts';
import { checkUnhandledRejections } from '../unhandled-rejections.ts';
import { check, failure } from './check.ts';
import { shown } from './lists.ts';
import type { en } from './texts/en.ts';

export type CoroutineStatus<T> = { kind: 'running' } | { kind: 'done'; value: T } | { kind: 'failed'; error: unknown };

export class Coroutine<T> {
  /** The call that started the coroutine: `transfer(1, 2, 30)`. */
  readonly name: string;
  status: CoroutineStatus<T> = { kind: 'running' };

  constructor(name: string, promise: Promise<T>, ended: () => void) {
    this.name = name;
    const end = (status: CoroutineStatus<T>) => {
      this.status = status;
      ended();
    };
    promise.then(
      (value) => end({ kind: 'done', value }),
      (error) => end({ kind: 'failed', error }),
    );
  }

  /** Returns the coroutine's result. Throws the student's error if the coroutine failed, and `CheckFailed` if it has not ended. */
  value(): T {
    if (this.status.kind === 'failed') throw thrownBy(this.status.error);
    check(this.status.kind === 'done', 'never-settles', { name: this.name });
    return this.status.value;
  }

  /** Checks that the coroutine has failed with exactly this value. Any value can be thrown. */
  failedWith(thrown: unknown): void {
    const { status, name } = this;
    const error = describeThrown(thrown);
    check(status.kind !== 'running', 'error-lost', { name, error, result: 'hangs' });
    check(status.kind !== 'done', 'error-lost', { name, error, result: 'succeeds' });
    if (status.error === thrown) return;
    const isProgrammingError =
      status.error instanceof Error && /^(Type|Reference|BusyWait)Error$/.test(status.error.name);
    if (isNotWritten(status.error) || (isProgrammingError && thrown instanceof Error))
      throw new StageError(status.error);
    const found = thrown instanceof Error ? describeThrown(status.error) : shown(status.error);
    throw failure('error-replaced', { name, error, found });
  }

  get running(): boolean {
    return this.status.kind === 'running';
  }
}

const describeThrown = (thrown: unknown): string => (thrown instanceof Error ? `"${thrown.message}"` : shown(thrown));

/** Unusual values that a task can throw. They are not `Error` objects, and one of them is undefined. */
export const unusualErrors: readonly unknown[] = [undefined, null, 'oops'];

/** Valid results that code can mistake for a missing result or for a failure. */
export const unusualValues: readonly unknown[] = [undefined, null, 0, '', false, new Error('a value')];

/** An error that the grader throws on purpose. Other errors come from the student's code. */
export class ExpectedError extends Error {
  override name = 'ExpectedError';
}

export class CoroutineTest {
  readonly story: string[] = [];
  /** The first mistake that `expect` has stored. */
  mistake: CheckFailed | undefined;
  readonly #coroutines: Coroutine<unknown>[] = [];

  record(event: string): void {
    if (this.mistake) return;
    if (this.story.length < mostEvents) this.story.push(event);
  }

  /** Like `check`, but stores the mistake instead of throwing it, because the student's code could catch the error. */
  expect<Id extends keyof (typeof en)['mistakes']>(
    holds: boolean,
    id: Id,
    ...values: Parameters<(typeof en)['mistakes'][Id]>
  ): void {
    if (!holds) this.mistake ??= failure(id, ...values);
  }

  /** Starts a function of the student and watches it. An error before its first `await` counts as a rejection. */
  start<T>(name: string, act: () => Promise<T>, ended: () => void = () => {}): Coroutine<T> {
    const coroutine = new Coroutine(name, callAsync(act), ended);
    this.#coroutines.push(coroutine);
    return coroutine;
  }

  /** Calls a function of the student that is not async. */
  call<T>(act: () => T): T {
    try {
      return act();
    } catch (error) {
      throw new StageError(error);
    }
  }

  /** Calls a function of the student that returns an object, and checks that the object has all `functions`. */
  make<T extends object>(name: string, functions: readonly (keyof T & string)[], act: () => T): T {
    const made: T | null | undefined = this.call(act);
    const missing = functions.filter((each) => typeof made?.[each] !== 'function');
    check(missing.length === 0, 'missing-functions', { name, result: shown(made), functions });
    return made as T;
  }

  /** Returns the error of the first coroutine that failed because a function is not written yet, or undefined. */
  unwritten(): Error | undefined {
    return this.#coroutines
      .map(({ status }) => (status.kind === 'failed' ? status.error : undefined))
      .find((error) => isNotWritten(error));
  }
}

/** The maximum number of recorded events. Without a limit, an endless loop could fill the memory. */
const mostEvents = 1_000;

/** Returns an ordinary error of `source`, followed by the unusual ones. */
export const errorsOf = (source: string): unknown[] => [new ExpectedError(`error of ${source}`), ...unusualErrors];

/** Runs one scenario. Returns the failure, or nothing. */
export async function runScenario(
  environment: TestEnvironment,
  act: (scenario: CoroutineTest) => Promise<void>,
): Promise<RuleViolation | undefined> {
  environment.failures();
  startRun();
  const scenario = new CoroutineTest();
  try {
    await act(scenario);
    await allCoroutinesBlocked();
    if (scenario.mistake) throw scenario.mistake;
    checkUnhandledRejections(environment.failures());
    return undefined;
  } catch (error) {
    await allCoroutinesBlocked();
    const unwritten = scenario.unwritten() ?? environment.failures().find(isNotWritten);
    if (unwritten) throw new StageError(unwritten);
    const { story, mistake } = scenario;
    if (mistake) return { ...failureDetails(mistake), story };
    if (error instanceof CheckFailed) return { ...failureDetails(error), story };
    if (!(error instanceof StageError) || isNotWritten(error.cause)) throw error;
    if (error.cause instanceof BusyWaitError) return { ...failureDetails(failure('busy-loop')), story };
    throw new StageError(error.cause, { story });
  }
}

/**
 * Returns a `CheckFailed` or `StageError` unchanged. Any other error comes from the student's code, and is returned as a
 * `StageError`.
 */
const thrownBy = (error: unknown): Error =>
  error instanceof CheckFailed || error instanceof StageError ? error : new StageError(error);

/** Runs the scenarios in order and returns the first failure. */
export async function runInOrder(
  scenarios: readonly (() => Promise<RuleViolation | undefined>)[],
): Promise<RuleViolation | undefined> {
  for (const scenario of scenarios) {
    const broken = await scenario();
    if (broken) return broken;
  }
  return undefined;
}

async function callAsync<T>(act: () => Promise<T>): Promise<T> {
  return act();
}
