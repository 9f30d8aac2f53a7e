/** Runs the scenarios of a milestone. A scenario starts and restarts the process of a log store, and returns the events if a check fails. */

import type { LogStore } from '@weekend/log-store';
import { startRun } from '@weekend/protocol/execution';
import { inOrder, runAsyncScenario } from '../async-scenario.ts';
import { collapseRounds, type Line, maxEventLines } from '../failures/shorten-trace.ts';
import type { FailureReport, MilestoneTest, RandomOptions, TestEnvironment } from '../suite.ts';
import { type Pick, Session } from './session.ts';
import type { Contents, StoreAfterCrash } from './simulated-store.ts';
import { formatTape } from './trace.ts';

export type ScenarioStep = (scenario: LogStoreScenario, randomOptions: RandomOptions) => Promise<void>;

/** A line of the trace. A function creates the line only if a check fails, because formatting thousands of crashes takes long. */
export type TraceLine = string | (() => string);

/** One process of a log store, from its start to its end. A scenario can restart the store in a new process. */
interface Process {
  session: Session;
  /** Lines of the trace that explain how the process started. */
  before: readonly TraceLine[];
  /** The number of the process's events that belong to the trace. */
  until?: number;
}

export class LogStoreScenario {
  /** The seed of a random scenario. */
  seed: number | undefined;
  readonly #stage: LogStore;
  #processes: Process[] = [];

  constructor(stage: LogStore) {
    startRun();
    this.#stage = stage;
  }

  /**
   * Starts a process with this data. `pick` chooses the running batch that the disk continues. Without `pick`, the disk
   * finishes every operation at once.
   */
  start(remains: StoreAfterCrash | Contents = new Map(), pick?: Pick, before: readonly TraceLine[] = []): Session {
    const session = new Session(
      this.#stage,
      remains instanceof Map ? { durable: remains } : (remains as StoreAfterCrash),
      pick,
    );
    this.#processes.push({ session, before });
    return session;
  }

  /** Removes everything after the event `until` of `session` from the trace. */
  returnTo(session: Session, until: number): void {
    const index = this.#processes.findIndex((process) => process.session === session);
    this.#processes = this.#processes.slice(0, index + 1);
    (this.#processes[index] as Process).until = until;
  }

  /** Returns an empty scenario for the same stage. */
  another(): LogStoreScenario {
    const other = new LogStoreScenario(this.#stage);
    other.seed = this.seed;
    return other;
  }

  /** Replaces this trace by that of another scenario. */
  replaceWith(other: LogStoreScenario): void {
    this.#processes = other.#processes;
  }

  /** Starts an empty trace for the random run `seed`. */
  startOver(seed: number): void {
    startRun();
    this.seed = seed;
    this.#processes = [];
  }

  /** The trace. If it is long, repeated rounds are summarized. */
  report(): FailureReport {
    const whole = this.#format((lines) => lines.map(({ text }) => text));
    const story = whole.length <= maxEventLines ? whole : this.#format(collapseRounds);
    return { story, ...(this.seed !== undefined && { seed: this.seed }) };
  }

  #format(formatLines: (lines: readonly Line[]) => string[]): string[] {
    return this.#processes.flatMap(({ session, before, until }) => [
      ...before.map((line) => (typeof line === 'string' ? line : line())),
      ...formatLines(formatTape(session.store.tape.slice(0, until))),
    ]);
  }
}

/** Returns a test that runs the scenarios in order, and reports the first failure. */
export const runScenarios = (
  stage: LogStore,
  randomOptions: RandomOptions,
  environment: TestEnvironment,
  steps: readonly ScenarioStep[],
) => inOrder(() => steps.map(testOf))(stage, randomOptions, environment);

const testOf =
  (step: ScenarioStep): MilestoneTest<LogStore> =>
  (stage, randomOptions, environment) => {
    const scenario = new LogStoreScenario(stage);
    return runAsyncScenario(environment, scenario, () => step(scenario, randomOptions));
  };
