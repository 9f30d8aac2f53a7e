/**
 * Two examples of tests for your own code, with a store in memory and a simulated power failure.
 * Change them and add more.
 */
import type { Operation, OrderedStore } from '@weekend/log-store';
import { NotWritten } from '@weekend/protocol';
import { expect, test } from 'vitest';
import { logStore } from './log-store.ts';

console.info('Examples give no points. The graded tests are in graded.test.ts.');

example('saved data is there when the log is opened again', async () => {
  const store = memoryStore();
  const log = await logStore.open(store);
  expect(log.saved).toEqual({});

  await log.save({ currentTerm: 1, votedFor: 'n1' });
  await log.save({ log: { from: 0, items: ['a', 'b', 'c'] } });
  await log.save({ currentTerm: 2, log: { from: 1, items: ['x'] } });

  const again = await logStore.open(store);
  expect(again.saved).toEqual({ currentTerm: 2, votedFor: 'n1', log: ['a', 'x'] });
});

example('a completed save survives a power failure', async () => {
  const store = memoryStore();
  const log = await logStore.open(store);
  await Promise.all([log.save({ currentTerm: 1 }), log.save({ currentTerm: 2 }), log.save({ votedFor: 'n3' })]);
  console.info('three saves at once, written as', store.synced);

  const again = await logStore.open(memoryStore(store.synced));
  expect(again.saved).toEqual({ currentTerm: 2, votedFor: 'n3' });
});

/** Creates a store in memory. `synced` is the data that remains after a power failure. */
function memoryStore(found: ReadonlyMap<string, string> = new Map()): OrderedStore & { synced: Map<string, string> } {
  const contents = new Map(found);
  const store = {
    synced: new Map(found),
    async get(key: string) {
      return contents.get(key);
    },
    async batch(operations: readonly Operation[], { sync = false } = {}) {
      for (const each of operations) {
        if (each.type === 'put') contents.set(each.key, each.value);
        else contents.delete(each.key);
      }
      if (sync) store.synced = new Map(contents);
    },
    async *iterator({ gte = '', lt = '\x7f', reverse = false } = {}): AsyncGenerator<[string, string]> {
      const keys = [...contents.keys()].filter((key) => key >= gte && key < lt).sort();
      for (const key of reverse ? keys.reverse() : keys) yield [key, contents.get(key) ?? ''];
    },
  };
  return store;
}

/** Runs an example. If it needs a function that is not written yet, the test is skipped and names this function. */
function example(name: string, body: () => Promise<void>): void {
  test(name, async ({ skip }) => {
    try {
      await body();
    } catch (error) {
      if (!(error instanceof NotWritten)) throw error;
      console.warn(`Skipped, because a function is ${error.message}`);
      skip(error.message);
    }
  });
}
