import { expect, test } from 'vitest';
import { formatExcess } from './format-size.ts';

test.each([
  [2 ** 20 + 1, 2 ** 20, '1,048,577 B', '1,048,576 B'],
  [1.5 * 2 ** 20, 2 ** 20, '1.5 MB', '1.0 MB'],
  [2 ** 28 + 1000, 2 ** 28, '268,436,456 B', '268,435,456 B'],
])('%d bytes differ from the limit of %d bytes', (bytes, limit, size, most) => {
  expect(formatExcess(bytes, limit)).toEqual({ size, most });
});
