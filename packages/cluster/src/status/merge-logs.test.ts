/** Tests the order of the lines in `cluster logs`. */
import { Readable } from 'node:stream';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { mergeLogs } from './merge-logs.ts';

const at = (second: number, text: string): string => `2026-01-01T00:00:0${second}.000Z ${text}\n`;

test('sorts by time and keeps an error below its line, wherever the pieces end', async () => {
  const [a, b] = [`${at(1, 'n1 up')}${at(3, 'n1 down')}Error\n\n  at x`, `${at(2, 'n2 up')}${at(3, 'n2 state')}`];
  const inPieces = (text: string, size: number): Readable =>
    Readable.from(text.match(new RegExp(`.{1,${size}}`, 'gs')) ?? []);
  const property = fc.asyncProperty(fc.integer({ min: 1, max: 100 }), async (size) => {
    const merged = await Readable.from(mergeLogs([b, '', a].map((text) => inPieces(text, size)))).toArray();
    expect(merged.join('')).toBe(
      `${at(1, 'n1 up')}${at(2, 'n2 up')}${at(3, 'n2 state')}${at(3, 'n1 down')}Error\n\n  at x\n`,
    );
  });
  await fc.assert(property, { seed: 1 });
});

test('returns lines before it has read the whole log', async () => {
  let readLines = 0;
  async function* flood(): AsyncGenerator<string> {
    while (++readLines < 1000) yield at(1, 'x'.repeat(10_000));
  }
  expect((await mergeLogs([flood()]).next()).value).toContain('xxx');
  expect(readLines).toBeLessThan(20);
});
