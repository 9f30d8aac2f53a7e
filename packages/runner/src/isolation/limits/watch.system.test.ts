import { spawn } from 'node:child_process';
import { expect, onTestFinished, test } from 'vitest';
import { watch } from './watch.ts';

test('a process that gets no processor time is not reported as an endless loop', async () => {
  const child = spawn(process.execPath, ['-e', 'process.stdin.resume()']);
  onTestFinished(() => void child.kill('SIGKILL'));
  child.kill('SIGSTOP');
  const limit = await new Promise((outOfTime, outOfMemory) => {
    watch(child.pid as number, { timeMs: 50, heapMb: 512 }, { outOfTime, outOfMemory }).begin();
  });
  expect(limit).toBe('busy');
});

const reportsProgress = 'for (let i = 0; ; i++) if (i % 1e7 === 0) fs.writeSync(1, ".");';

test.for([
  ['memory', `globalThis.kept = new Uint8Array(3e8).fill(1); ${reportsProgress}`, { timeMs: 60_000, heapMb: 64 }],
  ['total', reportsProgress, { timeMs: 60_000, totalMs: 200, heapMb: 512 }],
] as const)('the limit "%s" ends a process that reports progress', async ([expected, code, limits]) => {
  const child = spawn(process.execPath, ['-e', code]);
  onTestFinished(() => void child.kill('SIGKILL'));
  const limit = await new Promise((resolve) => {
    const watching = watch(child.pid as number, limits, { outOfTime: resolve, outOfMemory: () => resolve('memory') });
    watching.begin();
    child.stdout.on('data', watching.progress);
  });
  expect(limit).toBe(expected);
});
