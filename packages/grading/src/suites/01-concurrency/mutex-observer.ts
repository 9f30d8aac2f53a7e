/** Uses a student's lock from several coroutines, and checks who holds it and who gets it next. */
import type { Mutex, Release } from '@weekend/concurrency';
import { check, event } from './check.ts';
import { type Coroutine, ExpectedError } from './coroutine-test.ts';
import { runMicrotasks, type SchedulePoints } from './interleavings.ts';
import { shown, shownError } from './lists.ts';

/** The plan for one critical section: how a coroutine takes, holds and releases the lock. */
export interface CriticalSection {
  /** Whether the scheduler decides when this critical section starts. If not, it starts right after the previous one. */
  arrives: boolean;
  /** The number of microtasks that run before the coroutine requests the lock. */
  moments: number;
  by: 'acquire' | 'run';
  /** How often other coroutines can run while this one holds the lock. */
  steps: number;
  ends: 'well' | 'failing' | 'throwing at once';
  /** Whether the coroutine calls `release` a second time: at once, or when others may hold the lock. */
  again: 'no' | 'at once' | 'later';
}

/** One request for the lock. Callers are numbered in the order of their requests. */
interface Caller extends CriticalSection {
  caller: number;
}

export class MutexObserver {
  readonly #schedule: SchedulePoints;
  readonly #lock: Mutex;
  readonly #coroutines: Coroutine<void>[] = [];
  /** The callers that wait for the lock, in order. */
  readonly #queue: Caller[] = [];
  #callers = 0;
  #holder: Caller | undefined;
  #lastHolder: Caller | undefined;
  #wasReleasedTwice = false;

  constructor(schedule: SchedulePoints, lock: Mutex) {
    this.#schedule = schedule;
    this.#lock = lock;
  }

  /** Starts a coroutine for the first critical section. When a critical section ends, starts the next one, or else calls `onEnd`. */
  start([plan, ...rest]: readonly CriticalSection[], onEnd?: () => void): void {
    const next = (): void => this.start(rest, onEnd);
    if (plan) this.#coroutines.push(this.#schedule.scenario.start(plan.by, () => this.#use(plan, next)));
    else onEnd?.();
  }

  /** Checks that every caller has got the lock and has finished. */
  checkFinished(): void {
    const isAfterError = this.#lastHolder?.by === 'run' && this.#lastHolder.ends !== 'well';
    for (const coroutine of this.#coroutines) {
      const caller = this.#queue[0]?.caller ?? 0;
      check(!coroutine.running || caller === 0, 'caller-waits-forever', { caller, isAfterError });
      coroutine.value();
    }
  }

  async #use(plan: CriticalSection, next: () => void): Promise<void> {
    if (plan.arrives) await this.#schedule.pass();
    if (plan.moments > 0) await runMicrotasks(plan.moments);
    this.#callers += 1;
    const request = { ...plan, caller: this.#callers };
    this.#record(event('lock-requested', { caller: request.caller, by: plan.by }));
    this.#queue.push(request);
    if (plan.by === 'run') await this.#run(request, next);
    else await this.#acquire(request, next);
  }

  async #run(request: Caller, next: () => void): Promise<void> {
    const { caller, steps, ends } = request;
    const thrown = new ExpectedError(`caller ${caller} failed`);
    const [value, error] = [`result ${caller}`, shownError(thrown)];
    const work = async () => {
      await this.#hold(steps);
      this.#endHolding(
        ends === 'well' ? event('function-returns', { caller }) : event('function-fails', { caller, error }),
      );
      next();
      if (ends === 'failing') throw thrown;
      return value;
    };
    const critical = (): Promise<string> => {
      this.#beginHolding(request);
      if (ends !== 'throwing at once') return work();
      this.#endHolding(event('function-throws', { caller, error }));
      next();
      throw thrown;
    };
    const { scenario } = this.#schedule;
    try {
      const found = await this.#lock.run(critical);
      if (ends === 'well' && found === value) return;
      this.#record(event('run-returns', { caller, value: shown(found) }));
      scenario.expect(ends === 'well', 'error-ignored', { name: 'run', source: 'critical', error, hangs: false });
      scenario.expect(false, 'wrong-run-result', { found: shown(found), expected: shown(value) });
    } catch (caught) {
      if (caught === thrown) return;
      if (!(caught instanceof ExpectedError)) throw caught;
      this.#record(event('run-rejects', { caller, error: shownError(caught) }));
      scenario.expect(false, 'run-fails');
    }
  }

  async #hold(steps: number): Promise<void> {
    for (let step = 0; step < steps; step += 1) await this.#schedule.pass();
  }

  async #acquire(request: Caller, next: () => void): Promise<void> {
    const { caller, steps, again } = request;
    const release = await this.#lock.acquire();
    this.#beginHolding(request);
    await this.#hold(steps);
    this.#endHolding(event('release-called', { caller }));
    release();
    next();
    if (again === 'later') await this.#schedule.pass();
    if (again !== 'no') this.#releaseAgain(caller, release);
  }

  #releaseAgain(caller: number, release: Release): void {
    this.#record(event('release-called-again', { caller }));
    this.#wasReleasedTwice = true;
    try {
      release();
    } catch {
      // A second call may throw. It only must not give the lock to another caller.
    }
  }

  #beginHolding(request: Caller): void {
    const { scenario } = this.#schedule;
    const [{ caller }, holder, first] = [request, this.#holder, this.#queue[0]];
    this.#record(event('lock-acquired', { caller }));
    const context = this.#wasReleasedTwice ? 'release' : request.by === holder?.by ? request.by : 'both';
    scenario.expect(!holder, 'second-holder', { caller, holder: holder?.caller ?? 0, context });
    scenario.expect(first === request, 'caller-overtaken', { caller, first: first?.caller ?? 0 });
    this.#queue.splice(Math.max(this.#queue.indexOf(request), 0), 1);
    this.#holder = this.#lastHolder = request;
  }

  #endHolding(line: string): void {
    this.#record(line);
    this.#holder = undefined;
  }

  #record(line: string): void {
    this.#schedule.scenario.record(line);
  }
}
