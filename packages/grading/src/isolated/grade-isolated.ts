/**
 * Grades submissions in a separate thread, for tests. There, an unhandled rejection belongs to the submission and not to the
 * test, and an endless loop can be stopped.
 */
import { Worker } from 'node:worker_threads';
import type { Outcome } from '../run-milestone.ts';
import type { RandomOptions } from '../suite.ts';

export interface Proof {
  /** The name of the stage. */
  stage: string;
  /** The URL of the file to test. */
  submission: string;
  milestone: string;
  randomOptions?: Partial<RandomOptions>;
}

export type IsolatedOutcome = Outcome | { kind: 'never returned' };

export class IsolatedGrader {
  readonly #timeoutMs: number;
  #worker: Worker | undefined;
  #waiting = { done: (_outcome: IsolatedOutcome) => {}, failed: (_error: Error) => {} };

  /** `timeoutMs`: the time after which a milestone is stopped. Waiting for a busy processor does not count. */
  constructor(timeoutMs: number) {
    this.#timeoutMs = timeoutMs;
  }

  /** Grades one submission at a time. */
  async run(proof: Proof): Promise<IsolatedOutcome> {
    const worker = this.#worker ?? this.#start();
    const proved = new Promise<IsolatedOutcome>((done, failed) => {
      this.#waiting = { done, failed };
    });
    const start = usedMs(worker);
    const timer = setInterval(() => {
      if (usedMs(worker) - start > this.#timeoutMs) this.#waiting.done({ kind: 'never returned' });
    }, 100);
    worker.postMessage(proof);
    const outcome = await proved.finally(() => clearInterval(timer));
    if (outcome.kind === 'never returned') await this.end();
    return outcome;
  }

  async end(): Promise<void> {
    await this.#worker?.terminate();
    this.#worker = undefined;
  }

  #start(): Worker {
    const worker = new Worker(new URL('./grading-thread.ts', import.meta.url), { execArgv: ['--no-warnings'] });
    worker.on('message', (outcome: Outcome) => this.#waiting.done(outcome));
    worker.on('error', (error) => this.#waiting.failed(error));
    this.#worker = worker;
    return worker;
  }
}

/** Returns the time in which this process has computed, plus the time in which the thread had nothing to do. */
function usedMs(worker: Worker): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000 + worker.performance.eventLoopUtilization().idle;
}
