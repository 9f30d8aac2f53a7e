import { EventEmitter } from 'node:events';
import type { ServerResponse } from 'node:http';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { blockingQuery } from './blocking-query.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** Starts a query that waits for 1 s until `index` is above 1. */
function startQuery() {
  const outgoing = new EventEmitter();
  const watches = new Set<() => void>();
  const wake = (): void => {
    for (const resolve of watches) resolve();
    watches.clear();
  };
  const query = { outgoing, watches, wake, index: 1, result: 0 };
  void blockingQuery<number>(outgoing as ServerResponse, 1_000, {
    read: async () => query.index,
    isNew: (index) => index > 1,
    change: (signal) =>
      new Promise((resolve) => {
        watches.add(resolve);
        signal.addEventListener('abort', wake);
      }),
  }).then((result) => Object.assign(query, { result }));
  return query;
}

test('a change during a read is not missed, and a finished query leaves no watch and no timer', async () => {
  const query = startQuery();
  query.index = 2;
  query.wake();
  await vi.advanceTimersByTimeAsync(20);
  expect([query.result, query.watches.size, vi.getTimerCount()]).toEqual([2, 0, 0]);
});

test('without a new result, a query waits until its time is up or its client has left', async () => {
  const [waiting, left] = [startQuery(), startQuery()];
  await vi.advanceTimersByTimeAsync(500);
  waiting.wake();
  left.outgoing.emit('close');
  await vi.advanceTimersByTimeAsync(490);
  expect([waiting.result, left.result, vi.getTimerCount()]).toEqual([0, 1, 1]);
  await vi.advanceTimersByTimeAsync(20);
  expect(waiting.result).toBe(1);
});
