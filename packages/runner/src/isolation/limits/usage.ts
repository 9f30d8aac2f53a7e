/** Reads the CPU time and memory of a process. */
import { readFileSync } from 'node:fs';
import { performance } from 'node:perf_hooks';
import { queryUsage, type Usage } from './query-usage.ts';

export type { Usage };

/**
 * Returns undefined if the process no longer exists. Without /proc, a measurement starts a program. So the function
 * repeats its last result for a while, with the time `at` of the measurement, and its first results are undefined.
 */
export function usageOf(pid: number): (Usage & { at?: number }) | undefined {
  if (process.platform === 'linux') return readProc(pid);
  let last = queries.get(pid) ?? { at: performance.now(), usage: undefined };
  // PowerShell takes much longer to start than ps.
  const maxAgeMs = process.platform === 'win32' ? 2000 : 500;
  if (performance.now() - last.at >= maxAgeMs) last = { usage: queryUsage(pid), at: performance.now() };
  queries.set(pid, last);
  return last.usage && { ...last.usage, at: last.at };
}

const queries = new Map<number, { at: number; usage: Usage | undefined }>();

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
