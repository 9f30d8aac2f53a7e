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
   * not pass. Throws after an unexpected timeout, because a busy computer must not count as a found mistake.
   */
  async run(job: Job): Promise<Verdict[]> {
    await this.#enter();
    try {
      return await this.#prove(job);
    } finally {
      this.#leave();
    }
  }

  async end(): Promise<void> {
    await Promise.all(this.#idle.splice(0).map((thread) => thread.end()));
  }

  async #prove(job: Job): Promise<Verdict[]> {
    const verdicts: Verdict[] = [];
    for (const milestone of job.milestones) {
      const verdict = await this.#proveMilestone(job, milestone);
      verdicts.push({ milestone, ...verdict });
      if (job.once && verdict.outcome.kind !== 'passed') break;
    }
    return verdicts;
  }

  async #proveMilestone(job: Job, milestone: string): Promise<Proved> {
    const thread = this.#idle.pop() ?? new Thread();
    const blocks = job.neverReturnsIn === milestone;
    const proved = await thread.prove({ ...job, milestone }, blocks ? blockedMs : this.#timeoutMs);
    if (proved && proved.outcome.kind !== 'ended') this.#idle.push(thread);
    else await thread.end();
    if (proved) return proved;
    if (blocks) return { outcome: { kind: 'ended', message: 'never returns' }, ms: blockedMs };
    throw new Error(
      `Cannot grade ${job.submission}: ${milestone} timed out after ${this.#timeoutMs} ms. Run it again while the computer is idle. If this mutant never returns, list it in packages/grading/src/mutants.ts.`,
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
