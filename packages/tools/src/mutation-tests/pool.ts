/** Runs jobs on one thread per core. If a submission ends its thread, its job continues on a new one. */
import { availableParallelism } from 'node:os';
import { GradingThread, type ThreadOptions } from '@weekend/grading/grading-thread';
import type { Job, Verdict } from './job.ts';

/** `edited-file.ts` lets the threads load edited files. */
const threadOptions: ThreadOptions = {
  preloads: [new URL('./edited-file.ts', import.meta.url).href],
  maxMemoryMb: 700,
};

/** The time in milliseconds after which a submission that is known to block its thread is stopped. */
const blockedMs = 5_000;

export class Pool {
  readonly #idle: GradingThread[];
  readonly #waiting: ((thread: GradingThread) => void)[] = [];
  readonly #timeoutMs: number;

  /** `timeoutMs`: the limit of one milestone, which normally takes less than a second. */
  constructor(threads = availableParallelism(), timeoutMs = 300_000) {
    this.#timeoutMs = timeoutMs;
    this.#idle = Array.from({ length: threads }, () => new GradingThread(threadOptions));
  }

  /**
   * Returns the results in the order of `job.milestones`. With `job.once`, stops after the first milestone that does
   * not pass. Throws after an unexpected timeout or lack of memory, because neither is a mistake that the suite has found.
   */
  async run(job: Job): Promise<Verdict[]> {
    const thread = this.#idle.pop() ?? (await new Promise<GradingThread>((take) => this.#waiting.push(take)));
    try {
      const verdicts: Verdict[] = [];
      for (const milestone of job.milestones) {
        const verdict = await this.#runMilestone(thread, job, milestone);
        verdicts.push(verdict);
        if (job.once && verdict.outcome.kind !== 'passed') break;
      }
      return verdicts;
    } finally {
      const next = this.#waiting.shift();
      if (next) next(thread);
      else this.#idle.push(thread);
    }
  }

  async end(): Promise<void> {
    await Promise.all(this.#idle.map((thread) => thread.end()));
  }

  async #runMilestone(thread: GradingThread, job: Job, milestone: string): Promise<Verdict> {
    const wasUsed = thread.isUsed;
    const blocks = job.neverReturnsIn === milestone;
    const result = await thread.run({ ...job, milestone }, blocks ? blockedMs : this.#timeoutMs);
    if (typeof result === 'object') return { milestone, ...result };
    // A thread never unloads a module, so earlier submissions may have filled its memory.
    if (result === 'out-of-memory' && wasUsed) return this.#runMilestone(thread, job, milestone);
    if (blocks) return { milestone, outcome: { kind: 'ended', message: 'never returns' }, ms: blockedMs };
    if (result === 'out-of-memory' && job.mayExhaustMemory)
      return { milestone, outcome: { kind: 'ended', message: 'out of memory' }, ms: 0 };
    const problem =
      result === 'timeout' ? `timed out after ${this.#timeoutMs} ms` : 'ran out of memory in a new thread';
    throw new Error(
      `Cannot grade ${job.submission}: ${milestone} ${problem}. If this mutant never returns, list it in packages/grading/src/mutants.ts.`,
    );
  }
}
