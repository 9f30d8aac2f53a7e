/** One process that uses the student's log store on a simulated store. It knows which data a restart may find. */
import { allCoroutinesBlocked } from '@weekend/concurrency';
import type { LogStore, OpenedLog, Saved } from '@weekend/log-store';
import { applyChanges, type Changes, copyPlainData, findNonPlainPart } from '@weekend/protocol';
import { recordCalls } from '@weekend/protocol/execution';
import { type CallStatus, type Settled, watchCall } from '../../async-scenario.ts';
import { isNotWritten, StageError } from '../../stage-errors.ts';
import { ArgumentCopies } from './argument-copies.ts';
import { check, event, failure } from './check.ts';
import { shown } from './shown.ts';
import { SimulatedStore, type StoreAfterCrash } from './simulated-store.ts';

/** Chooses which unfinished batch of operations the disk continues. `running`: the number of unfinished batches. */
export type Pick = (running: number) => number;

export const oldestFirst: Pick = () => 0;
export const newestFirst: Pick = (running) => running - 1;

export class Session {
  readonly store: SimulatedStore;
  /** `states[n]` is the data after the first n saves. */
  readonly states: Saved[] = [];
  readonly saves: CallStatus<void>[] = [];
  /** The number of saves in earlier processes. Reports count on from there. */
  readonly earlierSaves: number;
  /** The stores of the earlier processes. */
  earlierStores: readonly SimulatedStore[] = [];
  readonly #stage: LogStore;
  readonly #pick: Pick;
  readonly #arguments = new ArgumentCopies();
  #log: OpenedLog | undefined;
  /** Records each call of the log, so that a report can show the lines of `save` and `close`. */
  readonly #calls = recordCalls({
    save: (changes: Changes<Saved>) => this.#openLog.save(changes),
    close: () => this.#openLog.close(),
  });
  /** The number of saves that are known to be done. */
  #done = 0;

  /** `pick` chooses the running batch that the disk continues. Without `pick`, the disk finishes every operation at once. */
  constructor(stage: LogStore, remains: StoreAfterCrash, earlierSaves: number, pick?: Pick) {
    this.earlierSaves = earlierSaves;
    this.store = new SimulatedStore(remains, { atOnce: pick === undefined });
    this.#stage = stage;
    this.#pick = pick ?? oldestFirst;
  }

  /** Opens the log and returns a copy of the saved data. Throws the mistake if `open` fails or never settles. */
  async open(): Promise<Saved> {
    const opened = await this.tryToOpen();
    if (opened.kind === 'failed') throw openFailed(opened.error, this.#isIntact());
    return opened.value;
  }

  /** Like `open`, but the log store may refuse to open the store. */
  async tryToOpen(): Promise<Settled<Saved>> {
    const result = { kind: 'opened' as const, saved: {} };
    const opened = await this.#settle(async () => {
      const log = await this.#stage.open(this.store);
      this.store.tape.push(result);
      return log;
    });
    if (opened.kind === 'failed') {
      this.store.tape.push({ kind: 'refused' });
      return opened;
    }
    this.#log = checkLog(opened.value);
    const nonPlain = findNonPlainPart(this.#log.saved, 'saved');
    if (nonPlain) throw failure('no-plain-data', { path: nonPlain.path });
    const saved = copyPlainData(this.#log.saved);
    result.saved = saved;
    this.states.push(saved);
    return { kind: 'done', value: saved };
  }

  /** Calls `save` without waiting for it. */
  save(changes: Changes<Saved>): void {
    const number = this.saves.length;
    this.states.push(after(this.states[number] as Saved, changes));
    this.store.tape.push({ kind: 'called', save: number, changes: copyPlainData(changes) });
    this.saves.push({ kind: 'running' });
    watchCall(
      () => this.#calls.save(this.#arguments.update(changes)),
      (status) => {
        this.saves[number] = status;
        this.store.tape.push({ kind: status.kind === 'done' ? 'done' : 'rejected', save: number });
      },
    );
  }

  /** Calls `save`, lets `change` modify its argument at once, and waits for the save. */
  async saveAndChange(changes: Changes<Saved>, change: () => void): Promise<void> {
    this.save(changes);
    this.changeArgument(changes, change);
    this.note(event('arguments-changed', { changes: shown(changes) }));
    await this.finishSaves();
  }

  /** Lets `change` modify the argument of an earlier save, and makes the same change in the student's copy. */
  changeArgument(changes: Changes<Saved>, change: () => void): void {
    change();
    this.#arguments.update(changes);
  }

  /** Adds a sentence to the events. */
  note(text: string): void {
    this.store.tape.push({ kind: 'note', text });
  }

  /** Calls `close` without waiting for it. The returned function says whether it has settled. */
  close(): () => boolean {
    let status: CallStatus<void> = { kind: 'running' };
    this.note(event('close-called'));
    watchCall(
      () => this.#calls.close(),
      (settled) => {
        status = settled;
        if (settled.kind === 'done') this.store.tape.push({ kind: 'closed' });
      },
    );
    return () => {
      if (status.kind === 'failed')
        throw isOwnError(status.error)
          ? failure('close-failed', { error: status.error.message })
          : new StageError(status.error);
      return status.kind === 'done';
    };
  }

  /** Lets the disk take `steps` steps, or finish everything. The student's code runs between two steps. */
  async runDisk(steps = Number.POSITIVE_INFINITY): Promise<void> {
    await allCoroutinesBlocked();
    for (let taken = 0; taken < steps && this.store.steps > 0; taken += 1) {
      check(taken < mostSteps, 'endless-writes', { steps: mostSteps });
      this.#step();
      await allCoroutinesBlocked();
    }
  }

  /** Runs the disk until every save has settled. Throws the mistake if one fails or never settles. */
  async finishSaves(): Promise<void> {
    await this.runDisk();
    for (; this.#done < this.saves.length; this.#done += 1) {
      const number = this.earlierSaves + this.#done;
      const status = this.saves[this.#done] as CallStatus<void>;
      if (status.kind === 'failed') throw saveFailed(number, status.error);
      check(status.kind === 'done', 'save-hangs', { save: number + 1 });
    }
  }

  /** Calls each save after the previous one has succeeded. */
  async saveOneByOne(...saves: readonly Changes<Saved>[]): Promise<void> {
    for (const changes of saves) {
      this.save(changes);
      await this.finishSaves();
    }
  }

  /**
   * Like `saveOneByOne`, but much faster, because the disk finishes every operation at once. The events are not recorded.
   * There can be no other saves afterwards.
   */
  async saveQuickly(count: number, changesOf: (save: number) => Changes<Saved>): Promise<void> {
    const { tape } = this.store;
    const { length } = tape;
    let done = 0;
    const saveAll = async () => {
      for (; done < count; done += 1) {
        await this.#openLog.save(copyPlainData(changesOf(done)));
        tape.length = length;
      }
    };
    let error: unknown;
    void saveAll().catch((thrown) => {
      error = thrown;
    });
    await allCoroutinesBlocked();
    if (error !== undefined) throw saveFailed(this.saves.length + done, error);
    check(done === count, 'save-hangs', { save: this.saves.length + done + 1 });
    this.states.push(after(this.expected, changesOf(count - 1)));
  }

  isDone(save: number): boolean {
    return this.saves[save]?.kind === 'done';
  }

  /** The object that `open` returned, not a copy. */
  get returned(): Saved {
    return this.#openLog.saved;
  }

  /** The data after all saves. */
  get expected(): Saved {
    return this.states.at(-1) as Saved;
  }

  /** Returns whether each value in the store is exactly as an earlier process wrote it. */
  #isIntact(): boolean {
    const events = this.earlierStores.flatMap(({ tape }) => tape);
    const written = events.flatMap((each) =>
      'operation' in each && each.operation.type === 'put' ? each.operation.value : [],
    );
    const isWritten = (value: string): boolean => written.includes(value);
    return events.every(({ kind }) => kind !== 'failed') && [...this.store.contents.values()].every(isWritten);
  }

  get #openLog(): OpenedLog {
    if (!this.#log) throw new Error('Cannot use a log that was not opened');
    return this.#log;
  }

  #step(): void {
    this.store.step(this.#pick(this.store.steps));
  }

  async #settle<T>(call: () => Promise<T>): Promise<Settled<T>> {
    let status = { kind: 'running' } as CallStatus<T>;
    watchCall(call, (settled) => (status = settled));
    for (let taken = 0; ; taken += 1) {
      await allCoroutinesBlocked();
      if (status.kind === 'failed' && isNotWritten(status.error)) throw new StageError(status.error);
      if (status.kind !== 'running') return status;
      check(taken < mostSteps, 'endless-writes', { steps: mostSteps });
      check(this.store.steps > 0, 'open-hangs');
      this.#step();
    }
  }
}

const mostSteps = 5_000;

/** Returns the data after one more save. */
export function after(saved: Saved, changes: Changes<Saved>): Saved {
  const next = { ...saved };
  for (const field of Object.keys(changes)) if (Array.isArray(next[field])) next[field] = [...next[field]];
  applyChanges(next, changes);
  return next;
}

function checkLog(log: OpenedLog | undefined): OpenedLog {
  const isComplete =
    typeof log?.saved === 'object' &&
    log.saved !== null &&
    typeof log.save === 'function' &&
    typeof log.close === 'function';
  if (!isComplete) throw failure('wrong-result-of-open', { result: shown(log) });
  return log as OpenedLog;
}

function openFailed(error: unknown, isIntact: boolean): Error {
  if (error instanceof Error && error.name === 'SyntaxError')
    return failure(isIntact ? 'open-failed' : 'invalid-value-used', { error: `${error}` });
  return isOwnError(error) ? failure('open-failed', { error: error.message }) : new StageError(error);
}

const saveFailed = (number: number, error: unknown): Error =>
  isOwnError(error) ? failure('save-failed', { save: number + 1, error: error.message }) : new StageError(error);

/**
 * Returns whether this error counts as thrown on purpose. A `TypeError`, for example, is a mistake in the code.
 * A stack overflow counts in every engine: V8 throws a `RangeError`, as a student may, and Firefox an `InternalError`.
 */
export function isOwnError(error: unknown): error is Error {
  if (isNotWritten(error) || !(error instanceof Error)) return false;
  return !['SyntaxError', 'TypeError', 'ReferenceError'].includes(error.name);
}
