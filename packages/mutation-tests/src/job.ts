/** The messages between the thread pool and its threads, which run the suites against mutants and other submissions. */
import type { Outcome, RandomOptions } from '@weekend/grading';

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

/** A part of a job: one milestone and one submission. */
export type Proof = Pick<Job, 'stage' | 'submission' | 'randomOptions' | 'maxTurns'> & { milestone: string };

export interface Proved {
  outcome: ProofOutcome;
  ms: number;
}

export type Verdict = Proved & { milestone: string };

export type ProofOutcome =
  | Outcome
  /** The submission ended the thread, or blocked it in the milestone `neverReturnsIn`. */
  | { kind: 'ended'; message: string }
  /** The suite itself threw an error. This is always a bug in the suite. */
  | { kind: 'suite-threw'; message: string };

/** Returns whether the suite found a mistake in the submission. */
export const isFound = ({ kind }: ProofOutcome): boolean => kind === 'broken' || kind === 'threw' || kind === 'ended';
