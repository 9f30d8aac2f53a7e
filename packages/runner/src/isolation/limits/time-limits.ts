/**
 * Decides whether a process has run for too long. An endless loop is one call that does not return, so the time since the last
 * progress is limited. The limit of the whole run is high, because correct code can take long on a busy computer.
 */

export interface Limits {
  /** The maximum CPU or sleeping time of one call, and of loading the code. In milliseconds. */
  timeMs: number;
  /** The maximum CPU time of the whole run in milliseconds. Default: ten times `timeMs`. */
  totalMs?: number;
  /** The maximum heap size in megabytes. The whole process may use twice as much memory. */
  heapMb: number;
}

/** The limits of `weekend grade`. */
export const defaultLimits: Limits = { timeMs: 6_000, heapMb: 512 };

export const totalMsOf = ({ timeMs, totalMs = 10 * timeMs }: Limits): number => totalMs;

/** A point in time, and the CPU time of the process until then. `cpuMs` is undefined if the system does not provide it. */
export interface Moment {
  readonly at: number;
  readonly cpuMs: number | undefined;
  /** Whether the process waits for an event, and not for a free processor or the disk. */
  readonly isSleeping?: boolean | undefined;
}

/**
 * `call`: one call of the student's code did not return. `total`: the calls return, but take too long together. `busy`: the
 * process got too little CPU time to decide.
 */
export type ExceededLimit = 'call' | 'total' | 'busy';

/** The time without CPU use after which a sleeping process counts as stuck. */
const asleepMs = 2000;

/** The maximum ratio of wall-clock time to CPU time for a running process. */
export const busyComputer = 20;

/**
 * Returns the exceeded limit, if any. `began`: when the student's code was loaded. `progressed`: its last progress. `computed`:
 * when it last used CPU time.
 */
export function exceededLimit(
  limits: Limits,
  now: Moment,
  { began, progressed, computed }: { began: Moment; progressed: Moment; computed: Moment },
): ExceededLimit | undefined {
  const { timeMs } = limits;
  const waitedMs = now.at - progressed.at;
  const cpuMsSince = ({ cpuMs }: Moment): number =>
    now.cpuMs === undefined || cpuMs === undefined ? 0 : now.cpuMs - cpuMs;
  const isStuck = now.isSleeping && waitedMs >= timeMs && now.at - computed.at > asleepMs;
  if (cpuMsSince(progressed) >= timeMs || isStuck) return 'call';
  if (waitedMs >= busyComputer * timeMs) return 'busy';
  return cpuMsSince(began) >= totalMsOf(limits) ? 'total' : undefined;
}
