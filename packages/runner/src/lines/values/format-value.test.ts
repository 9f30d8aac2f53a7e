import { formatRaft } from '@weekend/raft';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { formatValue } from './format-value.ts';

test('a list of entries is whole up to eight, keeps both ends, and hides no field of its message', () => {
  const log = Array.from({ length: 11 }, (_, i) => ({ term: i + 1, command: { kind: 'no-op' } }));
  const format = (value: unknown): string =>
    formatValue(value, 56, formatRaft.value).text.replaceAll(/term (\d+): no-op/g, '$1');
  expect(format({ entries: log.slice(0, 8), commit: 2 })).toBe('{entries: [1, 2, 3, 4, 5, 6, 7, 8], commit: 2}');
  expect(format(log)).toBe('[1, 2, 3, 4, … +3, 8, 9, 10, 11]');
  expect(format([log[0], { term: 2 }])).toBe('[1, {term: 2}]');
});

test.each([
  [0.1 + 0.2, '0.3000…'],
  [0.00005, '0.00005'],
  [0.000012345678, '0.00001234…'],
  [['x'.repeat(200_000)], '["…" (length: 200000)]'],
  ['a\n\u001b[2J', '"a\\n\\u001b[2J"'],
  ['\u009b2J\u202e', '"\\u{9b}2J\\u{202e}"'],
  [['ä', 'a\u0308'], '["ä", "a\\u{308}"]'],
  [{ '\u001b\u2066': 1 }, '{\\u{1b}\\u{2066}: 1}'],
  [new (class extends Map<string, boolean> {})([['n1', true]]), 'Map {["n1", true]}'],
  [new Error('lost'), '{…}'],
  [{}, '{}'],
  [new Set([1, 2]), 'Set {1, 2}'],
  [Uint8Array.of(1, 2), '[1, 2]'],
  [Object.assign([], { 3: 'a' }), '[<3 empty>, "a"]'],
  [Object.defineProperty({}, 'a', { enumerable: true, get: expect.unreachable }), '{a: [Getter]}'],
])('formats value %#', (value, text) => {
  expect(formatValue(value, 56).text).toBe(text);
});

test('each value is short, also one that contains itself', async () => {
  const anything = fc.anything({
    withBigInt: true,
    withMap: true,
    withSet: true,
    withSparseArray: true,
    withTypedArray: true,
  });
  const isShort = (value: unknown): boolean => {
    const list = [value];
    list.push(list);
    return formatValue(list, 56).text.length <= 160;
  };
  await fc.assert(fc.property(anything, isShort), { seed: 1 });
});
