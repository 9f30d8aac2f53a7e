/** Counts a record only after its batch, so a save that arrives meanwhile gets the same key. */
import type { LogStore } from '@weekend/log-store';
import { applyChanges } from '@weekend/protocol';
import { keyOf } from '../../mutant-helpers.ts';

export const logStore: LogStore = {
  async open(store) {
    const saved = {};
    let next = 0;
    for await (const [, value] of store.iterator()) {
      const [fields, changes] = JSON.parse(value);
      for (const field of fields) if (!Object.hasOwn(changes, field)) changes[field] = undefined;
      applyChanges(saved, changes);
      next += 1;
    }
    return {
      saved,
      async save(changes) {
        await store.batch([{ type: 'put', key: keyOf(next), value: JSON.stringify([Object.keys(changes), changes]) }]);
        next += 1;
      },
      async close() {},
    };
  },
};
