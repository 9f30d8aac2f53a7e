/** The jobs of the thread pool, which runs the suites against mutants and other submissions, and their results. */
import type { RandomOptions } from '@weekend/grading';
import type { ThreadOutcome } from '@weekend/grading/grading-thread';

/** A job: runs milestones of a stage against one submission, one after another. */
export interface Job {
  stage: string;
  /** The URL of a file, which can be an edited one (`edited-file.ts`). */
  submission: string;
  milestones: readonly string[];
  randomOptions: RandomOptions;
  /** Whether to stop after the first milestone that fails. */
  once?: boolean;
  /** The milestone in which the submission is known to block its thread forever. Any other timeout is an error of the run. */
  neverReturnsIn?: string | undefined;
  /** Whether the submission counts as wrong if it fills the memory of a new thread. Otherwise, that is an error of the run. */
  mayExhaustMemory?: boolean;
  /** For an edited file: the number of iterations in one milestone after which its loops count as endless. */
  maxTurns?: number | undefined;
}

export interface Verdict {
  milestone: string;
  /** `ended` also stands for a limit that the job expects: `neverReturnsIn` or `mayExhaustMemory`. */
  outcome: ThreadOutcome;
  ms: number;
}

/** Returns whether the suite found a mistake in the submission. */
export const isFound = ({ kind }: ThreadOutcome): boolean => kind === 'broken' || kind === 'threw' || kind === 'ended';
