/**
 * Runs milestones one after another in a thread. Ending the thread also stops everything that a submission has left running.
 */
import { Worker } from 'node:worker_threads';
import type { Proof, Proved } from './job.ts';

/** The memory limit of a submission. */
const resourceLimits = { maxOldGenerationSizeMb: 700 };

/** The result of a milestone, or the limit that ended it. */
export type ThreadResult = Proved | 'timeout' | 'out-of-memory';

export class Thread {
  readonly #worker = new Worker(new URL('./thread-entry.ts', import.meta.url), {
    execArgv: ['--no-warnings'],
    resourceLimits,
  });
  #done = (_result: ThreadResult): void => {};

  constructor() {
    this.#worker.on('message', (proved: Proved) => this.#done(proved));
    this.#worker.on('error', (error: NodeJS.ErrnoException) =>
      error?.code === 'ERR_WORKER_OUT_OF_MEMORY' ? this.#done('out-of-memory') : this.#giveUp(String(error)),
    );
    this.#worker.on('exit', () => this.#giveUp('the thread ended'));
  }

  /** Runs one milestone. Call this only after the previous call has finished. */
  async run(proof: Proof, timeoutMs: number): Promise<ThreadResult> {
    const proved = new Promise<ThreadResult>((done) => {
      this.#done = done;
    });
    const timer = setTimeout(() => this.#done('timeout'), timeoutMs);
    this.#worker.postMessage(proof);
    return await proved.finally(() => clearTimeout(timer));
  }

  async end(): Promise<void> {
    await this.#worker.terminate();
  }

  #giveUp(message: string): void {
    this.#done({ outcome: { kind: 'ended', message }, ms: 0 });
  }
}
