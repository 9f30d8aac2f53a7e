/** Runs jobs on one thread per core. If a submission ends its thread, its job continues on another. */
import { availableParallelism } from 'node:os';
import type { Job, Proved, Verdict } from './job.ts';
import { Thread } from './thread.ts';

/** The time in milliseconds after which a submission that is known to block its thread is stopped. */
const blockedMs = 5_000;

export class Pool {
  readonly #idle: Thread[] = [];
  readonly #waiting: (() => void)[] = [];
  readonly #timeoutMs: number;
  #free: number;

  /** `timeoutMs`: the limit of one milestone, which normally takes less than a second. */
  constructor(threads = availableParallelism(), timeoutMs = 300_000) {
    this.#timeoutMs = timeoutMs;
    this.#free = threads;
  }

  /**
   * Returns the results in the order of `job.milestones`. With `job.once`, stops after the first milestone that does
   * not pass. Throws after an unexpected timeout or lack of memory, because neither is a mistake that the suite has found.
   */
  async run(job: Job): Promise<Verdict[]> {
    await this.#enter();
    try {
      return await this.#runJob(job);
    } finally {
      this.#leave();
    }
  }

  async end(): Promise<void> {
    await Promise.all(this.#idle.splice(0).map((thread) => thread.end()));
  }

  async #runJob(job: Job): Promise<Verdict[]> {
    const verdicts: Verdict[] = [];
    for (const milestone of job.milestones) {
      const verdict = await this.#runMilestone(job, milestone, this.#idle.pop());
      verdicts.push({ milestone, ...verdict });
      if (job.once && verdict.outcome.kind !== 'passed') break;
    }
    return verdicts;
  }

  async #runMilestone(job: Job, milestone: string, used?: Thread): Promise<Proved> {
    const thread = used ?? new Thread();
    const blocks = job.neverReturnsIn === milestone;
    const result = await thread.run({ ...job, milestone }, blocks ? blockedMs : this.#timeoutMs);
    if (typeof result === 'object' && result.outcome.kind !== 'ended') this.#idle.push(thread);
    else await thread.end();
    if (typeof result === 'object') return result;
    // A thread never unloads a module, so earlier submissions may have filled its memory.
    if (result === 'out-of-memory' && used) return this.#runMilestone(job, milestone);
    if (blocks) return { outcome: { kind: 'ended', message: 'never returns' }, ms: blockedMs };
    if (result === 'out-of-memory' && job.mayExhaustMemory)
      return { outcome: { kind: 'ended', message: 'out of memory' }, ms: 0 };
    const problem =
      result === 'timeout'
        ? `timed out after ${this.#timeoutMs} ms. Run it again while the computer is idle`
        : 'ran out of memory in a new thread';
    throw new Error(
      `Cannot grade ${job.submission}: ${milestone} ${problem}. If this mutant never returns, list it in packages/grading/src/mutants.ts.`,
    );
  }

  async #enter(): Promise<void> {
    if (this.#free > 0) this.#free -= 1;
    else await new Promise<void>((turn) => this.#waiting.push(turn));
  }

  #leave(): void {
    const next = this.#waiting.shift();
    if (next) next();
    else this.#free += 1;
  }
}
