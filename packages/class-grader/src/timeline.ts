/** Records when the grading of each file starts and ends, and estimates the remaining time from that. */
import type { Stage } from '@weekend/workshop/stages';
import type { StageResult } from './report/document.ts';

export interface StartedFile {
  readonly student: string;
  readonly stage: Stage;
  readonly startMs: number;
  /** The id of the running milestone. Missing while the file loads, and in a swarm, which returns only results. */
  milestone?: string;
  endMs?: number;
  /** Whether grading ended early, for example because the file does not load. Its time says nothing about other files. */
  hasProblem?: boolean;
}

/** Counts students instead of files, because one student's stages and two students' progress differ a lot in time. */
const minStudentsForEstimate = 4;

export class Timeline {
  readonly #stages: readonly Stage[];
  readonly #jobs: number;
  readonly #started: StartedFile[] = [];
  #firstMilestoneMs: number | undefined;

  /** `stages`: the stage of each file, in the order of grading. */
  constructor(stages: readonly Stage[], jobs: number) {
    this.#stages = stages;
    this.#jobs = jobs;
  }

  /** The files that are being graded, oldest first. */
  get running(): readonly Readonly<StartedFile>[] {
    return this.#started.filter(({ endMs }) => endMs === undefined);
  }

  /** Runs `grade`, which reports each milestone that begins, and returns its result. */
  async record(
    student: string,
    stage: Stage,
    grade: (onMilestone: (id: string) => void) => Promise<StageResult>,
  ): Promise<StageResult> {
    const file: StartedFile = { student, stage, startMs: performance.now() };
    this.#started.push(file);
    const result = await grade((id) => {
      file.milestone = id;
      this.#firstMilestoneMs ??= performance.now();
    });
    file.endMs = performance.now();
    file.hasProblem = result.kind !== 'graded' || result.grade.problem !== undefined;
    return result;
  }

  /** Returns the time until the last file ends. Returns 0 without enough evidence, and if only overdue files remain. */
  estimateRemainingMs(): number {
    const sample = this.#findSample();
    if (new Set(sample.map(({ student }) => student)).size < minStudentsForEstimate) return 0;

    const byStage = Map.groupBy(sample, ({ stage }) => stage);
    const averages = new Map([...byStage].map(([stage, files]) => [stage, this.#averageMs(files)]));
    const overallMs = this.#averageMs(sample);
    const expectedMs = (stage: Stage): number => averages.get(stage) ?? overallMs;
    const remaining = [
      ...this.running.map((file) => Math.max(0, expectedMs(file.stage) - this.#measureMs(file))),
      ...this.#stages.slice(this.#started.length).map(expectedMs),
    ];
    // The jobs share the work, but one file runs in one job.
    return Math.max(sum(remaining) / this.#jobs, ...remaining);
  }

  /** Returns the first files, up to the last one at which three quarters have ended. Later ones would be mostly quick files. */
  #findSample(): StartedFile[] {
    // A swarm reports no milestones, so the time of its first files includes its start.
    const files = this.#started.slice(this.#firstMilestoneMs === undefined ? this.#jobs : 0);
    let ended = 0;
    let length = 0;
    for (const [i, { endMs }] of files.entries()) if (endMs !== undefined && ++ended >= 0.75 * (i + 1)) length = i + 1;
    return files.slice(0, length).filter((file) => !file.hasProblem && this.#measureMs(file) > 0);
  }

  #averageMs(files: readonly StartedFile[]): number {
    return sum(files.map((file) => this.#measureMs(file))) / files.length;
  }

  /** Leaves out the time before the run's first milestone, because the first sandboxes start slowly. */
  #measureMs({ startMs, endMs = performance.now() }: Readonly<StartedFile>): number {
    return endMs - Math.max(startMs, this.#firstMilestoneMs ?? 0);
  }
}

const sum = (numbers: readonly number[]): number => numbers.reduce((total, each) => total + each, 0);
