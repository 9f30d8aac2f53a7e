import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { runWithDeadline } from './run-with-deadline.ts';

test('a process that ends before its deadline keeps its exit code', async () => {
  expect(await runWithDeadline(['--eval', 'process.exit(3)'], {}, new AbortController().signal)).toBe(3);
});

test('the deadline ends a process that ignores SIGTERM, and its child', async () => {
  const server = createServer().listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const child = `net.connect(${(server.address() as AddressInfo).port}, '127.0.0.1')`;
  const parent = `process.on('SIGTERM', () => {}); child_process.spawn(process.execPath, ['--eval', "${child}"])`;
  const deadline = new AbortController();
  const result = runWithDeadline(['--eval', parent], {}, deadline.signal);
  const [connection] = await once(server, 'connection');
  const childHasEnded = once(connection.resume(), 'close');

  deadline.abort();

  expect(await result).toBe('timeout');
  await childHasEnded;
});
