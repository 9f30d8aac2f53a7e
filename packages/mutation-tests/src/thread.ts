/**
 * Runs milestones one after another in a thread. Ending the thread also stops everything that a submission has left running.
 */
import { Worker } from 'node:worker_threads';
import type { Proof, Proved } from './job.ts';

/** The memory limit of a submission. */
const resourceLimits = { maxOldGenerationSizeMb: 700 };

export class Thread {
  readonly #worker = new Worker(new URL('./thread-entry.ts', import.meta.url), {
    execArgv: ['--no-warnings'],
    resourceLimits,
  });
  #done = (_proved: Proved | undefined): void => {};

  constructor() {
    this.#worker.on('message', (proved: Proved) => this.#done(proved));
    this.#worker.on('error', (error) => this.#giveUp(String(error)));
    this.#worker.on('exit', () => this.#giveUp('the thread ended'));
  }

  /** Runs one milestone. Returns undefined after a timeout. Call this only after the previous call has finished. */
  async prove(proof: Proof, timeoutMs: number): Promise<Proved | undefined> {
    const proved = new Promise<Proved | undefined>((done) => {
      this.#done = done;
    });
    const timer = setTimeout(() => this.#done(undefined), timeoutMs);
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
