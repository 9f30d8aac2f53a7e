/** Reads the CPU time and memory of a process. */
import { readFileSync } from 'node:fs';
import { performance } from 'node:perf_hooks';
import { queryUsage, type Usage } from './query-usage.ts';

export type { Usage };

/**
 * Returns undefined if the process no longer exists. Without /proc, a measurement runs a program in the background. So the
 * function returns the last finished measurement, with its time `at`, and its first results are undefined.
 */
export function usageOf(pid: number): (Usage & { at?: number }) | undefined {
  if (process.platform === 'linux') return readProc(pid);
  // PowerShell takes much longer to start than ps.
  const pauseMs = process.platform === 'win32' ? 2000 : 500;
  const now = performance.now();
  const query = queries.get(pid) ?? { nextAt: now + pauseMs, usage: undefined };
  queries.set(pid, query);
  if (now >= query.nextAt) {
    query.nextAt = Number.POSITIVE_INFINITY;
    void queryUsage(pid).then((usage) => {
      // `at` is the start of the query, because the result may be older than progress that was reported in the meantime.
      query.usage = usage && { ...usage, at: now };
      query.nextAt = performance.now() + pauseMs;
    });
  }
  return query.usage;
}

const queries = new Map<number, { nextAt: number; usage: (Usage & { at: number }) | undefined }>();

function readProc(pid: number): Usage | undefined {
  try {
    // The name of the process can contain spaces, so the fields are counted from its closing parenthesis. Fields 14 and
    // 15 of the file contain the CPU time in ticks.
    const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ').at(-1)?.split(' ') ?? [];
    const pages = Number(readFileSync(`/proc/${pid}/statm`, 'utf8').split(' ')[1]);
    return {
      cpuMs: (Number(fields[11]) + Number(fields[12])) * tickMs,
      residentMb: (pages * pageBytes) / 2 ** 20,
      isSleeping: fields[0] === 'S',
    };
  } catch {
    return undefined;
  }
}

const tickMs = 10;
const pageBytes = 4096;
