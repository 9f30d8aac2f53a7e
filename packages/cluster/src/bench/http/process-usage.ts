/** Reads the processor time and the memory of a process on Linux. The functions return NaN on other systems. */
import { existsSync, readFileSync } from 'node:fs';

const microsPerTick = 10_000;

export function processorMicros(pid: number): number {
  const [user, system] = readProc(pid, 'stat')
    .replace(/^.*\) /, '')
    .split(' ')
    .slice(11, 13);
  return (Number(user) + Number(system)) * microsPerTick;
}

export const residentMegabytes = (pid: number): number => readMegabytes(pid, /^VmRSS:\s*(\d+)/m);

/** Returns the highest resident memory since the start of the process. */
export const peakMegabytes = (pid: number): number => readMegabytes(pid, /^VmHWM:\s*(\d+)/m);

const readMegabytes = (pid: number, line: RegExp): number => Number(line.exec(readProc(pid, 'status'))?.[1]) / 1024;

function readProc(pid: number, name: string): string {
  const path = `/proc/${pid}/${name}`;
  return existsSync(path) ? readFileSync(path, 'utf8') : '';
}
