import { expect, test } from 'vitest';
import { exceededLimit } from './time-limits.ts';

const limits = { timeMs: 6_000, heapMb: 512 };
const began = { at: 0, cpuMs: 0 };

test.each([
  ['a quick run', { at: 2_000, cpuMs: 2_000 }, { at: 1_900, cpuMs: 1_900 }, undefined],
  [
    'correct code that needs much time on a busy computer',
    { at: 200_000, cpuMs: 40_000 },
    { at: 199_000, cpuMs: 39_900 },
    undefined,
  ],
  ['a call that does not return', { at: 9_000, cpuMs: 8_500 }, { at: 2_000, cpuMs: 2_000 }, 'call'],
  ['code that returns and never ends', { at: 70_000, cpuMs: 60_000 }, { at: 69_900, cpuMs: 59_900 }, 'total'],
] as const)('%s', (_what, now, progressed, exceeded) => {
  expect(exceededLimit(limits, now, { began, progressed, computed: now })).toBe(exceeded);
});

test.each([
  ['a sleeping process is stuck', { at: 10_000, cpuMs: 500, isSleeping: true }, 'call'],
  ['a process that waits for a processor gets more time', { at: 60_000, cpuMs: 500 }, undefined],
  ['a process that gets no processor has no verdict', { at: 130_000, cpuMs: 500 }, 'busy'],
  ['a process with unknown CPU time has no verdict', { at: 130_000, cpuMs: undefined }, 'busy'],
] as const)('%s', (_what, now, exceeded) => {
  const progressed = { at: 1_000, cpuMs: 500 };
  expect(exceededLimit(limits, now, { began, progressed, computed: progressed })).toBe(exceeded);
});
