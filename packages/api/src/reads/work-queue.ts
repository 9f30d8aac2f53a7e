/** Limits the work that clients cause at one time, so that a node keeps the time for its heartbeats and for writes. */
import { RequestFailed } from '@weekend/client/gateway';
import { tooBusy } from '../http-error.ts';
import { largeSize, maxBytesInProgress, maxJobsInProgress } from '../limits.ts';

interface Job {
  result: Promise<unknown>;
  start(): void;
}

/** The longest rest after a job, in milliseconds. A job that took longer has mostly waited for the leader. */
const maxRest = 250;

export class WorkQueue {
  /** The jobs that have not started, in order. */
  readonly #waiting = new Map<unknown, Job>();
  readonly #timeout: number;
  #bytesInProgress = 0;
  #isScheduled = false;
  #lastSuccessAt = Number.NEGATIVE_INFINITY;

  /** `timeout`: the time in milliseconds after which a waiting job is refused. */
  constructor(timeout: number) {
    this.#timeout = timeout;
  }

  /**
   * Runs `work` when there is room for it, and passes it the rest of the timeout. `size`: the bytes that it handles. Callers with
   * the same `key` share one run, but never one that has started before their call: its result could be outdated.
   */
  run<T>(key: unknown, size: number, work: (timeout: number) => Promise<T>): Promise<T> {
    const equal = this.#waiting.get(key);
    if (equal) return equal.result as Promise<T>;
    const { promise, resolve, reject } = Promise.withResolvers<T>();
    const deadline = performance.now() + this.#timeout;
    const timer = setTimeout(() => {
      this.#waiting.delete(key);
      // If no job succeeds, the queue is not full because of too much work: its jobs wait for a leader.
      const isStalled = performance.now() - this.#lastSuccessAt > this.#timeout / 2;
      reject(isStalled ? new RequestFailed('no leader has answered the earlier reads') : tooBusy());
    }, this.#timeout);
    const succeed = (result: T): void => {
      this.#lastSuccessAt = performance.now();
      resolve(result);
    };
    const start = (): void => {
      clearTimeout(timer);
      this.#occupy(size, () => work(Math.ceil(deadline - performance.now())).then(succeed, reject));
    };
    this.#waiting.set(key, { result: promise, start });
    this.#schedule();
    return promise;
  }

  /** Keeps the room of a large job for as long again as the job and its callers took, so that they use at most half of the time. */
  #occupy(size: number, work: () => Promise<void>): void {
    const bytes = Math.max(size, maxBytesInProgress / maxJobsInProgress);
    const startedAt = performance.now();
    const release = (): void => {
      this.#bytesInProgress -= bytes;
      this.#schedule();
    };
    const rest = (): unknown => setTimeout(release, Math.min(performance.now() - startedAt, maxRest));
    this.#bytesInProgress += bytes;
    void work().then(() => (size < largeSize ? release() : setImmediate(rest)));
  }

  /** Starts jobs after the current round of input, so that the requests of this round can share them. */
  #schedule(): void {
    if (this.#isScheduled || this.#waiting.size === 0) return;
    this.#isScheduled = true;
    setImmediate(() => {
      this.#isScheduled = false;
      for (const [key, job] of this.#waiting) {
        if (this.#bytesInProgress >= maxBytesInProgress) return;
        this.#waiting.delete(key);
        job.start();
      }
    });
  }
}
