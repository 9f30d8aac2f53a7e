/** Runs coroutines of the student, watches them, and records what happens. The recorded events are the trace of a failure. */

import { allCoroutinesBlocked, BusyWaitError, type Concurrency } from '@weekend/concurrency';
import { startRun } from '@weekend/protocol/execution';
import {
  type AsyncScenario,
  type CallStatus,
  runAsyncScenario,
  type Settled,
  toEvents,
  watchCall,
} from '../../async-scenario.ts';
import { CheckFailed } from '../../check.ts';
import { tryTest } from '../../later-steps.ts';
import { isNotWritten, runStageCode, StageError } from '../../stage-errors.ts';
import type { FailureReport, MilestoneTest } from '../../suite.ts';
import { check, event, failure } from './check.ts';
import { shown, shownError } from './lists.ts';
import type { en } from './texts/en.ts';

export type Test = MilestoneTest<Concurrency>;

/** A recorded event. It is an object, so that a mistake can name it: `throw failure(…).at(line)`. An end that has not happened has the `start` of its call. */
export type Line = { text: string; start?: Line | undefined };

export class Coroutine<T> {
  /** The student's function that the coroutine runs. */
  readonly name: string;
  status: CallStatus<T> = { kind: 'running' };
  /** The event in which the coroutine ended. */
  end: Line = { text: '' };

  constructor(name: string) {
    this.name = name;
  }

  /** Returns the coroutine's result. Throws the student's error if the coroutine failed, and `CheckFailed` if it has not ended. */
  value(): T {
    if (this.status.kind === 'failed') throw thrownBy(this.status.error);
    check(this.status.kind === 'done', 'never-settles', { name: this.name });
    return this.status.value;
  }

  /** Checks that the coroutine has failed with exactly this value. `source`: the function or the number of the task that threw it. */
  failedWith(thrown: unknown, source: string | number): void {
    const { status, name } = this;
    const values = { name, source, error: shownError(thrown) };
    if (status.kind !== 'failed') throw failure('error-ignored', { ...values, hangs: this.running }).at(this.end);
    const { error } = status;
    if (error === thrown) return;
    const isProgrammingError = error instanceof Error && /^(Type|Reference|BusyWait)Error$/.test(error.name);
    if (isNotWritten(error) || (isProgrammingError && thrown instanceof Error)) throw new StageError(error);
    const isCopy = error instanceof Error && error.message === (thrown instanceof Error ? thrown.message : `${thrown}`);
    throw failure('other-error', { ...values, found: shownError(error), isCopy, isProgrammingError }).at(this.end);
  }

  get running(): boolean {
    return this.status.kind === 'running';
  }
}

/** Returns the event in which a call of the function `name` ends. */
export function describeEnd(name: string, status: Settled<unknown>): string {
  if (status.kind === 'failed') return event('call-fails', { name, error: shownError(status.error) });
  const value = shown(status.value);
  return status.value === undefined ? event('call-ends', { name }) : event('call-returns', { name, value });
}

/** Unusual values that a task can throw. They are not `Error` objects, and one of them is undefined. */
export const unusualErrors: readonly unknown[] = [undefined, null, 'oops'];

/** Valid results that code can mistake for a missing result or for a failure. */
export const unusualValues: readonly unknown[] = [undefined, null, 0, '', false, new Error('a value')];

/** An error that the grader throws on purpose. Other errors come from the student's code. */
export class ExpectedError extends Error {
  override name = 'ExpectedError';
}

/** Returns an ordinary error of `source`, followed by the unusual ones. */
export const errorsOf = (source: string): unknown[] => [new ExpectedError(`${source} failed`), ...unusualErrors];

export class CoroutineTest implements AsyncScenario {
  readonly lines: Line[] = [];
  /** The events that the report shows. By default, it shows all events up to the deciding one. */
  visible: readonly Line[] | undefined;
  /** The first mistake that `expect` has stored. */
  mistake: CheckFailed | undefined;
  readonly #coroutines: Coroutine<unknown>[] = [];

  record(text: string): Line {
    const line = { text };
    if (!this.mistake && this.lines.length < maxEvents) this.lines.push(line);
    return line;
  }

  /** Like `check`, but stores the mistake instead of throwing it, because the student's code could catch the error. Marks the last event. */
  expect<Id extends keyof (typeof en)['mistakes']>(
    holds: boolean,
    id: Id,
    ...values: Parameters<(typeof en)['mistakes'][Id]>
  ): void {
    if (!holds) this.mistake ??= failure(id, ...values).at(this.lines.at(-1) ?? {});
  }

  /** Starts a function of the student and watches it. `onEnd` can return an event for its end. */
  start<T>(name: string, act: () => Promise<T>, onEnd?: (status: Settled<T>) => string | undefined): Coroutine<T> {
    const coroutine = new Coroutine<T>(name);
    coroutine.end.start = this.lines.at(-1);
    watchCall(act, (status) => {
      coroutine.status = status;
      const text = onEnd?.(status);
      if (text) coroutine.end = this.record(text);
    });
    this.#coroutines.push(coroutine);
    return coroutine;
  }

  /** Calls a function of the student that returns an object, and checks that the object has all `functions`. */
  make<T extends object>(name: string, functions: readonly (keyof T & string)[], act: () => T): T {
    const made: T | null | undefined = runStageCode(act);
    const missing = functions.filter((each) => typeof made?.[each] !== 'function');
    check(missing.length === 0, 'missing-functions', { name, result: shown(made), functions });
    return made as T;
  }

  causeOf(thrown: unknown): unknown {
    for (const { status } of this.#coroutines)
      if (status.kind === 'failed' && isNotWritten(status.error)) return new StageError(status.error);
    const isBusy = thrown instanceof StageError && thrown.cause instanceof BusyWaitError;
    return this.mistake ?? (isBusy ? failure('busy-loop') : thrown);
  }

  report(failed?: CheckFailed): FailureReport {
    const deciding = this.lines.indexOf(failed?.event as Line);
    const visible = this.visible ?? (deciding < 0 ? this.lines : this.lines.slice(0, deciding + 1));
    const kept = this.lines[deciding] ?? (failed?.event as Line | undefined)?.start;
    const events = toEvents(textsOf(visible), kept?.text, undefined, deciding < 0 ? 'named' : 'deciding');
    return { story: textsOf(this.lines), events };
  }
}

const textsOf = (lines: readonly Line[]): string[] => lines.map(({ text }) => text);

/** The maximum number of recorded events. Without a limit, an endless loop could fill the memory. The longest test has 1,300. */
const maxEvents = 2_000;

/** Returns a test that runs one scenario. */
export const testOf =
  (act: (scenario: CoroutineTest, ...args: Parameters<Test>) => Promise<void>): Test =>
  (stage, randomOptions, environment) => {
    startRun();
    const scenario = new CoroutineTest();
    return runAsyncScenario(environment, scenario, async () => {
      await act(scenario, stage, randomOptions, environment);
      await allCoroutinesBlocked();
      if (scenario.mistake) throw scenario.mistake;
    });
  };

/** Shortening a longer list would take too long. */
const maxItemsToShorten = 30;

/** Returns a test of `items`. If it fails, the test leaves out each item that the mistake does not need. */
export const shortest =
  <Item>(items: readonly Item[], testWith: (items: readonly Item[]) => Test): Test =>
  async (stage, ...options) => {
    let [kept, broken] = [items, await testWith(items)(stage, ...options)];
    if (!broken || items.length > maxItemsToShorten) return broken;
    for (let i = kept.length - 1; i >= 0 && kept.length > 1; i -= 1) {
      const fewer = kept.toSpliced(i, 1);
      const other = await tryTest(testWith(fewer), stage, options);
      if (other instanceof StageError) continue;
      if (other?.mistake?.id === broken?.mistake?.id) [kept, broken, i] = [fewer, other, fewer.length];
    }
    return broken;
  };

/** Wraps an error of the student's code in a `StageError`. Returns the grader's errors unchanged. */
const thrownBy = (error: unknown): Error =>
  error instanceof CheckFailed || error instanceof StageError ? error : new StageError(error);
