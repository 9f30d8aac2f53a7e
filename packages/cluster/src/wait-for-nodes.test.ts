/** Tests that the error of a crashed node is found in its log. */
import { Readable } from 'node:stream';
import { CommandRefused } from '@weekend/system/errors';
import { expect, test } from 'vitest';
import type { RunningCluster } from './running-cluster.ts';
import { lastLogLines } from './wait-for-nodes.ts';

const dated = (event: string) => `2026-01-01T00:00:00.000Z n1 ${event}`;
const read = (...lines: string[]) =>
  lastLogLines(
    {
      readLog: (_id, part): AsyncIterable<string> => Readable.from(part === 'end' ? [lines.join('\n')] : []),
    } as RunningCluster,
    'n1',
  );
const error = ['n1 crashed: a mistake', '    at apply'];

test.each([0, 1, 2])('finds the whole error if the last dated line follows %i of its lines', async (count) => {
  const end = error.toSpliced(count, 0, dated('down failure=handler'));
  expect(await read('an earlier error', dated('up listen=x'), ...end)).toBe(error.join('\n'));
});

test('ignores the error of an earlier start', async () => {
  expect(await read(dated('down failure=handler'), ...error, dated('up listen=x'))).toBe('');
});

test('returns only the error of the last failed start', async () => {
  const last = ['Cannot load: second', '    at line 2'];
  expect(await read(dated('down failure=handler'), ...error, 'Cannot load: first', ...last)).toBe(last.join('\n'));
});

test('finds an error after a very long line, and does not take the rest of that line for one', async () => {
  const long = dated(`print ${'x'.repeat(1e6)}`);
  expect(await read(long, ...error)).toBe(error.join('\n'));
  expect(await read(long)).toBe('');
});

test('a log that Docker or the file system refuses to read has no error, but our own mistake is thrown', async () => {
  const readFailing = (cause: Error): Promise<string> => {
    const readLog = (): AsyncIterable<string> => new Readable().destroy(cause);
    return lastLogLines({ readLog } as unknown as RunningCluster, 'n1');
  };
  expect(await readFailing(new CommandRefused('Docker reported an error'))).toBe('');
  expect(await readFailing(Object.assign(new Error('EACCES'), { syscall: 'open' }))).toBe('');
  await expect(readFailing(new TypeError('a bug'))).rejects.toThrow('a bug');
});
