/** The helpers that all benchmarks of this package share. */
import process from 'node:process';

export function print(line: string): void {
  process.stdout.write(`${line}\n`);
}

export function cpuMillis(run: () => unknown): number {
  const before = process.cpuUsage();
  run();
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1000;
}

export function median(numbers: readonly number[]): number {
  return [...numbers].sort((a, b) => a - b)[numbers.length >>> 1] ?? 0;
}
