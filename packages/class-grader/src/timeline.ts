/** Records when the grading of each file starts and ends, and estimates the remaining time from that. */
import type { Stage } from '@weekend/workshop/stages';

export interface StartedFile {
  readonly student: string;
  readonly stage: Stage;
  readonly startMs: number;
  /** The id of the running milestone. Missing while the file loads, and in a swarm, which returns only results. */
  milestone?: string;
  endMs?: number;
}

/** Counts students instead of files, because one student's stages and two students' progress differ a lot in time. */
const minStudentsForEstimate = 4;

export class Timeline {
  readonly #fileCount: number;
  readonly #jobs: number;
  readonly #started: StartedFile[] = [];
  #firstMilestoneMs: number | undefined;

  constructor(fileCount: number, jobs: number) {
    this.#fileCount = fileCount;
    this.#jobs = Math.min(jobs, fileCount);
  }

  /** The files that are being graded, oldest first. */
  get running(): readonly Readonly<StartedFile>[] {
    return this.#started.filter(({ endMs }) => endMs === undefined);
  }

  /** Runs `grade`, which reports each milestone that begins, and returns its result. */
  async record<Result>(
    student: string,
    stage: Stage,
    grade: (onMilestone: (id: string) => void) => Promise<Result>,
  ): Promise<Result> {
    const file: StartedFile = { student, stage, startMs: performance.now() };
    this.#started.push(file);
    try {
      return await grade((id) => {
        file.milestone = id;
        this.#firstMilestoneMs ??= performance.now();
      });
    } finally {
      file.endMs = performance.now();
    }
  }

  /** Returns the time until the last file ends. Returns 0 without enough evidence, and if only overdue files remain. */
  estimateRemainingMs(): number {
    const averageMs = this.#findAverageMs();
    if (averageMs === undefined) return 0;

    const busyMs = this.running.map((file) => Math.max(0, averageMs - this.#measureMs(file)));
    const freeInMs = [...Array<number>(this.#jobs - busyMs.length).fill(0), ...busyMs];
    // The jobs take the waiting files in turn. Without a waiting file, the newest running file ends last.
    const waiting = this.#fileCount - this.#started.length;
    const lastJobMs = freeInMs.at((waiting - 1) % this.#jobs) ?? 0;
    return lastJobMs + Math.ceil(waiting / this.#jobs) * averageMs;
  }

  /** Quick files end first, so the average includes only files that started before all running ones. */
  #findAverageMs(): number | undefined {
    const oldest = this.#started.findIndex(({ endMs }) => endMs === undefined);
    const files = this.#started
      .slice(0, oldest === -1 ? undefined : oldest)
      .filter((file) => this.#measureMs(file) > 0);
    if (new Set(files.map(({ student }) => student)).size < minStudentsForEstimate) return undefined;
    return files.reduce((sum, file) => sum + this.#measureMs(file), 0) / files.length;
  }

  /** Leaves out the time before the run's first milestone, because the first sandboxes start slowly. */
  #measureMs({ startMs, endMs = performance.now() }: Readonly<StartedFile>): number {
    return endMs - Math.max(startMs, this.#firstMilestoneMs ?? 0);
  }
}
