/** Asks another program for the CPU time and memory of a process, on systems without /proc. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import type { Socket } from 'node:net';
import { text } from 'node:stream/consumers';

export interface Usage {
  cpuMs: number;
  /** All memory of the process, not only the heap. */
  residentMb: number;
  /** Whether the process waits for an event, and not for a free processor or the disk. */
  isSleeping?: boolean;
}

/** Returns undefined if the process no longer exists, or if the program fails. */
export async function queryUsage(pid: number): Promise<Usage | undefined> {
  const script = `$p = Get-Process -Id ${pid}; [int]$p.CPU; [int]($p.WorkingSet64 / 1024)`;
  const [program, args] =
    process.platform === 'win32'
      ? ['powershell', ['-NoProfile', '-Command', script]]
      : ['ps', ['-o', 'time=', '-o', 'rss=', '-o', 'state=', '-p', String(pid)]];
  try {
    const signal = AbortSignal.timeout(10_000);
    const child = spawn(program, args, { stdio: ['ignore', 'pipe', 'ignore'], windowsHide: true, signal });
    // A finished grade exits without waiting for the program.
    child.unref();
    child.once('spawn', () => (child.stdout as Socket).unref());
    const [[code], output] = await Promise.all([once(child, 'exit'), text(child.stdout)]);
    return code === 0 ? parseUsage(output) : undefined;
  } catch {
    return undefined;
  }
}

/** Parses `[[hours:]minutes:]seconds kilobytes [state]`. */
export function parseUsage(output: string): Usage | undefined {
  const [time = '', kilobytes, state = ''] = output.trim().split(/\s+/);
  const seconds = time.split(':').reduce((sum, part) => sum * 60 + Number.parseFloat(part.replace(',', '.')), 0);
  const usage = { cpuMs: seconds * 1000, residentMb: Number(kilobytes) / 1024, isSleeping: /^[SI]/.test(state) };
  return Number.isNaN(usage.cpuMs + usage.residentMb) ? undefined : usage;
}
