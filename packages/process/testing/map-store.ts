/** A store in memory, for tests that read single keys. */
import type { OrderedStore } from '@weekend/log-store';

export const mapStore = (contents = new Map<string, string>()): OrderedStore => ({
  get: async (key) => contents.get(key),
  async batch(operations) {
    for (const operation of operations)
      if (operation.type === 'put') contents.set(operation.key, operation.value);
      else contents.delete(operation.key);
  },
  iterator() {
    throw new Error('This store cannot list its keys');
  },
});
