/** Reads the CPU time and memory of a process from /proc. Only available on Linux. */
import { readFileSync } from 'node:fs';

export interface Usage {
  cpuMs: number;
  /** All memory of the process, not only the heap. */
  residentMb: number;
  /** Whether the process waits for an event, and not for a free processor or the disk. */
  isSleeping?: boolean;
}

/** Returns undefined on other systems, or if the process no longer exists. */
export function usageOf(pid: number): Usage | undefined {
  if (process.platform !== 'linux') return undefined;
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
