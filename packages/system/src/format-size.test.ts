import { expect, test } from 'vitest';
import { formatExcess, requireHeap, requireSize } from './format-size.ts';

test.each([
  [2 ** 20 + 1, 2 ** 20, '1,048,577 B', '1,048,576 B'],
  [1.5 * 2 ** 20, 2 ** 20, '1.5 MB', '1.0 MB'],
  [2 ** 28 + 1000, 2 ** 28, '268,436,456 B', '268,435,456 B'],
])('%d bytes differ from the limit of %d bytes', (bytes, limit, size, most) => {
  expect(formatExcess(bytes, limit)).toEqual({ size, most });
});

test('a file is refused only above its limit', () => {
  expect(() => requireSize('a.csv', 2 ** 20, 2 ** 20)).not.toThrow();
  expect(() => requireSize('a.csv', 2 ** 21, 2 ** 20)).toThrow('a.csv: it has 2.0 MB, and the limit is 1.0 MB');
});

test('a file that needs a larger heap is refused, and fits into the heap that the message names', () => {
  expect(() => requireHeap('a.edn', 1e9, 1e9)).toThrow('--max-old-space-size=1230');
  // The size of the young generation, which adds to the limit, depends on the version of Node.js.
  expect(() => requireHeap('a.edn', 1e9, 1230 * 2 ** 20)).not.toThrow();
});
