/** Reads the CPU time of a process on systems without /proc. It starts a program, so call it rarely. */
import { execFileSync } from 'node:child_process';
import type { Moment } from './time-limits.ts';

export function queryCpuTime(pid: number): Omit<Moment, 'at'> {
  const [program, args] =
    process.platform === 'win32'
      ? ['powershell', ['-NoProfile', '-Command', `[int](Get-Process -Id ${pid}).CPU`]]
      : ['ps', ['-o', 'time=', '-o', 'state=', '-p', String(pid)]];
  try {
    return parseCpuTime(execFileSync(program, args, { encoding: 'utf8', stdio: 'pipe', timeout: 10_000 }));
  } catch {
    return { cpuMs: undefined };
  }
}

/** Parses `[[hours:]minutes:]seconds [state]`. */
export function parseCpuTime(output: string): Omit<Moment, 'at'> {
  const [time = '', state = ''] = output.trim().split(/\s+/);
  const seconds = time.split(':').reduce((sum, part) => sum * 60 + Number.parseFloat(part), 0);
  return { cpuMs: Number.isNaN(seconds) ? undefined : seconds * 1000, isSleeping: /^[SI]/.test(state) };
}
