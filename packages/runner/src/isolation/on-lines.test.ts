import { once } from 'node:events';
import { Readable } from 'node:stream';
import { expect, test } from 'vitest';
import { onLines } from './run.ts';

test('a line of 32 MB in small chunks is read within a second of CPU time, so that a large trace causes no timeout', async () => {
  const chunks = ['first\n', ...Array<string>(4000).fill('x'.repeat(8000)), '\nend\nincomplete'];
  const stream = Readable.from(chunks);
  const lengths: number[] = [];
  const before = process.cpuUsage();
  onLines(stream, (line) => lengths.push(line.length));
  await once(stream, 'end');
  expect(lengths).toEqual([5, 32_000_000, 3]);
  expect(process.cpuUsage(before).user).toBeLessThan(1_000_000);
});
