/** Runs the scenarios of a milestone. A scenario starts and restarts the process of a log store, and returns the events if a check fails. */
import type { LogStore } from '@weekend/log-store';
import { startRun } from '@weekend/protocol/execution';
import { Random } from '@weekend/simulator';
import { inOrder, runAsyncScenario } from '../../async-scenario.ts';
import type { CheckFailed } from '../../check.ts';
import type { FailureReport, MilestoneTest, RandomOptions } from '../../suite.ts';
import { event } from './check.ts';
import { checkSameData } from './check-restored.ts';
import { reportedEvents } from './report.ts';
import { type Pick, Session } from './session.ts';
import type { Contents, StoreAfterCrash } from './simulated-store.ts';
import type { DataTopic } from './texts/mistakes.en.ts';
import { formatTape, type TraceLine } from './trace.ts';

export type ScenarioStep = (scenario: LogStoreScenario, randomOptions: RandomOptions) => Promise<void>;

/** A sentence about a crash. A function creates it only if a check fails, because formatting thousands of crashes takes long. */
export type Cause = string | (() => string);

/** One process of a log store, from its start to its end. A scenario can restart the store in a new process. */
interface Process {
  session: Session;
  /** The sentences that explain how the process started. */
  before: readonly Cause[];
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

  /** Starts a process with this data. `pick` is as in `Session`. */
  start(remains: StoreAfterCrash | Contents, before: readonly Cause[], pick?: Pick): Session {
    const last = this.#processes.at(-1);
    const calls = last?.session.store.tape.slice(0, last.until).filter(({ kind }) => kind === 'called') ?? [];
    const earlierSaves = (last?.session.earlierSaves ?? 0) + calls.length;
    const session = new Session(this.#stage, 'durable' in remains ? remains : { durable: remains }, earlierSaves, pick);
    session.earlierStores = this.#processes.map((process) => process.session.store);
    this.#processes.push({ session, before });
    return session;
  }

  /** Starts a process with an empty store, and opens the log. */
  async open(pick?: Pick): Promise<Session> {
    const session = this.start(new Map(), [], pick);
    await session.open();
    return session;
  }

  /** Opens the store of `session` in a new process, and checks that the log contains the `expected` data. */
  async restart(session: Session, topic: DataTopic, expected = session.expected): Promise<Session> {
    const { contents, durable } = session.store;
    const isOverwritten = (key: string): boolean => contents.has(key) && contents.get(key) !== durable.get(key);
    const overwritten = topic === 'restarts' ? [...durable.keys()].find(isOverwritten) : undefined;
    const next = this.start(contents, [event('restart')]);
    checkSameData(await next.open(), expected, topic, overwritten);
    return next;
  }

  /** Removes everything after the event `until` of `session` from the trace. */
  returnTo(session: Session, until = session.store.tape.length): void {
    const index = this.#processes.findIndex((process) => process.session === session);
    this.#processes = this.#processes.slice(0, index + 1);
    (this.#processes[index] as Process).until = until;
  }

  /** Returns an empty scenario for the same stage. */
  another(): LogStoreScenario {
    return new LogStoreScenario(this.#stage);
  }

  /** Replaces this trace by that of another scenario. */
  replaceWith(other: LogStoreScenario): void {
    this.#processes = other.#processes;
  }

  report(failed?: CheckFailed): FailureReport {
    // Step 1 has no syncs and no crashes yet, so its reports do not mention them.
    const namesSyncs = this.#processes.some(
      ({ session, before }) =>
        before.some((cause) => cause !== event('restart')) || session.store.tape.some(({ kind }) => kind === 'synced'),
    );
    const lines = this.#processes.flatMap(({ session, before, until }): TraceLine[] => [
      ...before.map((line) => ({ sentence: typeof line === 'string' ? line : line() })),
      ...formatTape(session.store.tape.slice(0, until), session.earlierSaves, session.store.durable.keys(), namesSyncs),
    ]);
    const story = lines.flatMap(({ notation, sentence }) => notation ?? sentence ?? []);
    return {
      story,
      events: reportedEvents(lines, failed?.mistake),
      ...(this.seed !== undefined && { seed: this.seed }),
    };
  }
}

/** Returns a test that runs the scenarios in order, and reports the first failure. */
export const scenarios = (steps: () => readonly ScenarioStep[]): MilestoneTest<LogStore> =>
  inOrder(() =>
    steps().map((step) => (stage, randomOptions, environment) => {
      const scenario = new LogStoreScenario(stage);
      return runAsyncScenario(environment, scenario, () => step(scenario, randomOptions));
    }),
  );

/** Returns whether the scenarios pass, and reports no failure. */
export const passes = (
  steps: readonly ScenarioStep[],
  ...given: Parameters<MilestoneTest<LogStore>>
): Promise<boolean> =>
  Promise.resolve(scenarios(() => steps)(...given)).then(
    (violation) => !violation,
    () => false,
  );

/** Returns a step that does one random run for every `seedsPerRun` seeds. `pick` continues the batches in random order. */
export const randomRuns =
  (stream: string, seedsPerRun: number, stepOf: (random: Random, pick: Pick) => ScenarioStep): ScenarioStep =>
  async (scenario, { seed, seeds }) => {
    for (let each = seed; each < seed + seeds / seedsPerRun; each += 1) {
      scenario.replaceWith(scenario.another());
      scenario.seed = each;
      const random = new Random(each, stream);
      await stepOf(random, (running) => random.below(running))(scenario, { seed, seeds });
    }
  };
