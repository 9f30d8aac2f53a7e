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
