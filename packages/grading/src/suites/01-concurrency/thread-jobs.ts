/** The messages between the grader and its threads. */

/** The data for a new thread. */
export interface Start {
  submission: string;
  preloads: readonly string[];
}

export type Job =
  | { kind: 'count-primes'; from: number; to: number }
  /** Adds to a counter together with other threads. They begin when all of them have reached the `gate`. */
  | { kind: 'add'; counter: Int32Array; times: number; gate: Int32Array; all: number }
  /** Adds to a counter alone. At each of the `interruptions`, a simulated thread adds 1. */
  | { kind: 'rehearse'; way: InterleavingPlan; times: number; interruptions: readonly number[] };

/** Runs one job after another with the submission. */
export interface JobRunner {
  /** Resolves with the result. Rejects with a `StageError` if the submission throws. */
  do(job: Job): Promise<unknown>;
}

export type InterleavingPlan = 'addSafely' | 'addUnsafely';

/** The result of a `rehearse` job. */
export interface InterleavingResult {
  value: number;
  /** How much the simulated thread has added. */
  added: number;
  /** How often the student's code used `Atomics`. */
  atomics: number;
  /** Whether the student's code changed the counter without using the given array. */
  unseen: boolean;
  story: readonly string[];
  /** The index in `story` of the last change that came right after a change by the simulated thread, or -1. */
  deciding: number;
}

/** The messages from the thread. It also sends `threw` if it cannot load the submission. */
export type ThreadResponse =
  { kind: 'ready' } | { kind: 'done'; value: unknown } | { kind: 'threw'; error: SerializedError };

/** An error as plain data, because it loses its class between threads. */
export interface SerializedError {
  name: string;
  message: string;
  stack: string;
}
