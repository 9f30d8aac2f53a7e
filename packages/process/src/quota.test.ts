/** Tests that a quota fits both the heap and the container. */
import { getHeapStatistics } from 'node:v8';
import { expect, onTestFinished, test, vi } from 'vitest';
import { createQuota, type Quota } from './quota.ts';

/** `containerMb`: 0 without a limit. */
function quotaIn(containerMb: number, requestedMb: number): Quota {
  const spy = vi.spyOn(process, 'constrainedMemory').mockReturnValue(containerMb * 1e6);
  onTestFinished(() => spy.mockRestore());
  return createQuota('.', 1, requestedMb);
}

test.for<[containerMb: number, quotaMb: number]>([
  [0, 5],
  [1000, 5],
  [80, 2],
])('with a memory limit of %i MB, --quota 5 gives %i MB', ([containerMb, quotaMb]) => {
  expect(quotaIn(containerMb, 5)).toMatchObject({ bytes: quotaMb * 1e6, requiredHeapMb: undefined });
});

test('the advised heap is not larger than the container', () => {
  const heapQuota = Math.ceil(getHeapStatistics().heap_size_limit / 40e6);
  const containerMb = 80 * heapQuota;
  expect(quotaIn(containerMb, 10 * heapQuota)).toMatchObject({ bytes: heapQuota * 1e6, requiredHeapMb: containerMb });
});
