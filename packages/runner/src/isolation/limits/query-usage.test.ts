import { expect, test } from 'vitest';
import { parseUsage } from './query-usage.ts';

test.each([
  ['macOS', '  1:02.50  51200 R+\n', { cpuMs: 62_500, residentMb: 50, isSleeping: false }],
  ['macOS in German', '  0:02,50   1024 I\n', { cpuMs: 2500, residentMb: 1, isSleeping: true }],
  ['Linux', '01:00:07 2048 S\n', { cpuMs: 3_607_000, residentMb: 2, isSleeping: true }],
  ['Windows', '7\r\n3072\r\n', { cpuMs: 7000, residentMb: 3, isSleeping: false }],
  ['a process that has ended', '', undefined],
])('parses the output for %s', (_, output, usage) => {
  expect(parseUsage(output)).toEqual(usage);
});
