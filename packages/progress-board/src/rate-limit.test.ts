/** Tests that the rate limit stops a flood of requests, and recovers after a pause. */
import { expect, test } from 'vitest';
import { createRateLimiter } from './rate-limit.ts';

test('allows a burst, then a fixed number per second, and a full burst again after a pause', () => {
  let time = 0;
  const { take } = createRateLimiter({ burst: 3, perSecond: 2 }, () => time);
  const acceptedCount = (count: number) => Array.from({ length: count }, () => take('a')).filter(Boolean).length;
  expect(acceptedCount(5)).toBe(3);
  time += 1_000;
  expect(acceptedCount(5)).toBe(2);
  time += 60_000;
  expect(acceptedCount(5)).toBe(3);
});

test('visitors have separate limits', () => {
  const { take } = createRateLimiter({ burst: 1, perSecond: 1 }, () => 0);
  expect([take('a'), take('a'), take('b')]).toEqual([true, false, true]);
});

test('all new visitors above a certain number share one limit', () => {
  const { take } = createRateLimiter({ burst: 1, perSecond: 0.001 }, () => 0);
  const acceptedCount = Array.from({ length: 10_000 }, (_, i) => take(`stranger ${i}`)).filter(Boolean).length;
  expect(acceptedCount).toBeLessThanOrEqual(2_001);
});

test.for([0, 2_000])('a returned token can be used once more, after %d other visitors', (others) => {
  const { take, giveBack } = createRateLimiter({ burst: 1, perSecond: 1 }, () => 0);
  for (let i = 0; i < others; i++) take(`other ${i}`);
  take('a');
  giveBack('a');
  expect([take('a'), take('a')]).toEqual([true, false]);
});
