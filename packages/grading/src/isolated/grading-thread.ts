/**
 * Grades submissions in a separate thread, for tests. There, an unhandled rejection belongs to the submission and not to the
 * test. Ending the thread stops an endless loop, and everything else that a submission has left running.
 */
import { Worker } from 'node:worker_threads';
import type { Outcome } from '../run-milestone.ts';
import type { RandomOptions } from '../suite.ts';

export interface ThreadRequest {
  stage: string;
  /** The URL of the file to test. */
  submission: string;
  milestone: string;
  randomOptions?: Partial<RandomOptions>;
}

export type ThreadOutcome =
  | Outcome
  /** The submission ended the thread. */
  | { kind: 'ended'; message: string }
  /** The suite itself threw an error. This is always a bug in the suite. */
  | { kind: 'suite-threw'; message: string };

/** The result of a milestone, or the limit that ended it. */
export type ThreadResult = { outcome: ThreadOutcome; ms: number } | 'timeout' | 'out-of-memory';

export interface ThreadOptions {
  /**
   * The URLs of modules that this thread and the suite's own threads import before the submission. If one exports
   * `prepareMilestone`, this thread calls it with each request.
   */
  preloads?: readonly string[];
  maxMemoryMb?: number;
}

export class GradingThread {
  readonly #options: ThreadOptions;
  #worker: Worker | undefined;
  #done = (_result: ThreadResult): void => {};

  constructor(options: ThreadOptions = {}) {
    this.#options = options;
  }

  /** Whether the next milestone runs in a thread that has already run another one. */
  get isUsed(): boolean {
    return this.#worker !== undefined;
  }

  /** Runs one milestone at a time. Waiting for a busy processor does not count towards `timeoutMs`. */
  async run(request: ThreadRequest, timeoutMs: number): Promise<ThreadResult> {
    const worker = (this.#worker ??= this.#start());
    const finished = new Promise<ThreadResult>((done) => {
      this.#done = done;
    });
    const [startUsed, startTime] = [usedMs(worker), performance.now()];
    const timer = setInterval(() => {
      // With several threads, the process can compute for longer than the time that has passed.
      if (Math.min(usedMs(worker) - startUsed, performance.now() - startTime) > timeoutMs) this.#done('timeout');
    }, 100);
    worker.postMessage(request);
    const result = await finished.finally(() => clearInterval(timer));
    if (typeof result === 'string' || result.outcome.kind === 'ended') await this.end();
    return result;
  }

  /** Returns the outcome of a milestone that is expected to finish. Throws if it does not, or if the suite throws. */
  async grade(request: ThreadRequest, timeoutMs: number): Promise<Outcome> {
    const result = await this.run(request, timeoutMs);
    if (typeof result === 'string') throw new Error(`Cannot grade ${request.submission}: ${result}`);
    const { outcome } = result;
    if (outcome.kind === 'ended' || outcome.kind === 'suite-threw') throw new Error(outcome.message);
    return outcome;
  }

  async end(): Promise<void> {
    await this.#worker?.terminate();
    this.#worker = undefined;
  }

  #start(): Worker {
    const { preloads = [], maxMemoryMb } = this.#options;
    const ended = (message: string): void => this.#done({ outcome: { kind: 'ended', message }, ms: 0 });
    return new Worker(new URL('./thread-entry.ts', import.meta.url), {
      execArgv: ['--no-warnings'],
      workerData: preloads,
      resourceLimits: { maxOldGenerationSizeMb: maxMemoryMb },
    })
      .on('message', (result: ThreadResult) => this.#done(result))
      .on('error', (error: NodeJS.ErrnoException) =>
        error?.code === 'ERR_WORKER_OUT_OF_MEMORY' ? this.#done('out-of-memory') : ended(String(error)),
      )
      .on('exit', () => ended('the thread ended'));
  }
}

/** Returns the time in which this process has computed, plus the time in which the thread had nothing to do. */
function usedMs(worker: Worker): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000 + worker.performance.eventLoopUtilization().idle;
}
