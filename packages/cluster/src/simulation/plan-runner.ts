/** Runs plans in another thread, so that an endless loop in a student's file ends only that run. */
import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import { t } from '@weekend/messages/t';
import { UserError } from '@weekend/system/errors';
import type { Lineup } from '@weekend/workshop/lineup';
import type { Plan } from './plan.ts';
import type { WorkerReply } from './plan-worker.ts';
import type { Problem, RunResult } from './run-context.ts';

/** The limit for one run. It counts processor time, so that a busy computer does not fail a correct file. */
const maxProcessorSeconds = 20;
const resourceLimits = { maxOldGenerationSizeMb: 1_024 };

export class PlanRunner {
  #worker: Worker | undefined;

  /** Throws a `UserError` if a file of the lineup cannot be loaded. */
  async run(plan: Plan, lineup: Lineup): Promise<RunResult> {
    // With its own `env`, the thread reads NODE_OPTIONS again. In a student's folder, they name the loader for sealed files.
    this.#worker ??= new Worker(new URL('./plan-worker.ts', import.meta.url), {
      resourceLimits,
      env: { ...process.env },
    });
    this.#worker.postMessage({ plan, lineup });
    const timeout = new AbortController();
    const { signal } = timeout;
    const before = process.cpuUsage();
    const watchdog = setInterval(() => {
      const hasExited = this.#worker?.threadId === -1;
      if (hasExited || process.cpuUsage(before).user > maxProcessorSeconds * 1e6) timeout.abort();
    }, 1_000);
    const [reply]: WorkerReply[] = await once(this.#worker, 'message', { signal }).catch(async (error) => {
      await this.close();
      const isEndless = signal.aborted || error?.code === 'ERR_WORKER_OUT_OF_MEMORY';
      const problem: Problem = isEndless
        ? { kind: 'no-result', detail: '' }
        : { kind: 'node-stops', detail: String(error?.stack ?? error) };
      return [{ problem, events: [], nodes: {}, acknowledgedWrites: 0 }];
    });
    clearInterval(watchdog);
    if (!reply || 'loadError' in reply) throw new UserError(t('simulate-not-loaded', { why: reply?.loadError ?? '' }));
    return reply;
  }

  async close(): Promise<void> {
    await this.#worker?.terminate();
    this.#worker = undefined;
  }
}
