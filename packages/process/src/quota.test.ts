/** Tests that a quota fits both the heap and the container. */
import { expect, onTestFinished, test, vi } from 'vitest';
import { createQuota } from './quota.ts';

const memory = vi.hoisted(() => ({ heap: 0 }));
vi.mock('node:v8', () => ({ getHeapStatistics: () => ({ heap_size_limit: memory.heap }) }));

test.for<[container: number, heap: number, quota: number, requiredHeapMb: number | undefined]>([
  [0, 4000, 100, undefined],
  [0, 400, 10, 4000],
  [8000, 4000, 100, undefined],
  [1000, 4000, 25, undefined],
  [1000, 400, 10, 1000],
])(
  'with a container of %i MB and a heap of %i MB, --quota 100 gives %i MB',
  ([container, heap, quota, requiredHeapMb]) => {
    memory.heap = heap * 1e6;
    const spy = vi.spyOn(process, 'constrainedMemory').mockReturnValue(container * 1e6);
    onTestFinished(() => spy.mockRestore());
    expect(createQuota('.', 1, 100)).toMatchObject({ bytes: quota * 1e6, requiredHeapMb });
  },
);
