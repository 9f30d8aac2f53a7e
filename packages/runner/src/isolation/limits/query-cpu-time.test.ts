import { expect, test } from 'vitest';
import { parseCpuTime } from './query-cpu-time.ts';

test.each([
  ['  1:02.50 R+\n', 62_500, false],
  ['01:00:07 S\n', 3_607_000, true],
  ['7\r\n', 7_000, false],
  ['', undefined, false],
])('parses %j', (output, cpuMs, isSleeping) => {
  expect(parseCpuTime(output)).toEqual({ cpuMs, isSleeping });
});
