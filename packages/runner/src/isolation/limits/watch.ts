/** Watches the time and memory of a child process. */
import { performance } from 'node:perf_hooks';
import { type ExceededLimit, exceededLimit, type Limits, type Moment } from './time-limits.ts';
import { usageOf } from './usage.ts';

export type { Limits } from './time-limits.ts';

interface Alarms {
  outOfTime(limit: ExceededLimit): void;
  outOfMemory(): void;
}

export interface Watch {
  /** Starts the time limits. Call this when the student's code starts, because loading the grader does not count. */
  begin(): void;
  /** Reports that a call of the student's code returned, or that a milestone ended. */
  progress(): void;
  stop(): void;
}

/** The limit for loading the grader. */
const startUpMs = 60_000;

const everyMs = 100;

/**
 * Reports the first limit that the process exceeds, then stops watching. If `waits` is true, the process may wait for
 * its job before `begin`, for any length of time.
 */
export function watch(pid: number, limits: Limits, alarms: Alarms, waits = false): Watch {
  const started = performance.now();
  let began: Moment | undefined;
  let progressed: Moment = { at: started, cpuMs: 0 };
  let computed = progressed;
  let wasExceeded = false;

  const exceeded = (now: Moment): ExceededLimit | undefined => {
    if (began === undefined) return !waits && performance.now() - started > startUpMs ? 'busy' : undefined;
    began = withCpuTime(began, now);
    progressed = withCpuTime(progressed, now);
    if (now.cpuMs !== undefined && now.cpuMs > (computed.cpuMs ?? 0)) computed = now;
    return exceededLimit(limits, now, { began, progressed, computed });
  };
  const check = (): void => {
    const usage = began && usageOf(pid);
    const isOutOfMemory = (usage?.residentMb ?? 0) > 2 * limits.heapMb;
    const limit = exceeded({ ...moment(), ...usage });
    // Two checks must agree. If this process was delayed, it reads the waiting progress reports between them.
    const isOutOfTime = wasExceeded && limit !== undefined;
    wasExceeded = limit !== undefined;
    if (!isOutOfMemory && !isOutOfTime) return;
    clearInterval(timer);
    if (isOutOfMemory || limit === undefined) alarms.outOfMemory();
    else alarms.outOfTime(limit);
  };
  const timer = setInterval(check, everyMs);

  return {
    begin() {
      began = progressed = moment();
    },
    progress() {
      progressed = moment();
    },
    stop: () => clearInterval(timer),
  };
}

const moment = (): Moment => ({ at: performance.now(), cpuMs: undefined });

/** Gives a moment the first CPU time that was measured after it. An earlier measurement would shorten the limits. */
const withCpuTime = (earlier: Moment, measured: Moment): Moment =>
  earlier.cpuMs === undefined && measured.at >= earlier.at ? { ...earlier, cpuMs: measured.cpuMs } : earlier;
