/** The limits of one submission that runs in a sandbox. */
import { defaultLimits, totalMsOf } from '@weekend/runner/isolation/limits/time-limits';
import type { SandboxLimits } from './sandbox/sandbox.ts';

export interface IsolatedLimits extends SandboxLimits {
  /** Maximum CPU time of the student's code until a handler returns. */
  handlerMs: number;
  /** Maximum total CPU time of the student's code. */
  timeMs: number;
  /**
   * Maximum CPU time of the judge between two requests to the sandbox. Exceeding it is a bug of the suite, not of the student's
   * code.
   */
  judgeMs: number;
  /** Maximum wall-clock time of the whole run. Exceeding it leaves the stage without a grade. */
  wallMs: number;
  /**
   * Maximum time without any CPU use of sandbox and judge. Exceeding it means that the code waits for something that never
   * happens.
   */
  asleepMs: number;
}

/** The default limits are at least those of `weekend grade`. The total time also covers the messages to the judge. */
export const defaultIsolatedLimits: IsolatedLimits = {
  heapMb: defaultLimits.heapMb,
  memoryMb: 2 * defaultLimits.heapMb,
  handlerMs: defaultLimits.timeMs,
  timeMs: 6 * totalMsOf(defaultLimits),
  judgeMs: 60_000,
  wallMs: 3_600_000,
  asleepMs: 10_000,
};
