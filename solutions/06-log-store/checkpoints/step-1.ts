/** A correct file after step 1. `npm run stubs` generates it. */
import { checksum, type LogStore } from '@weekend/log-store';
import { applyChanges } from '@weekend/protocol';

export const logStore: LogStore = {
  async open(store) {
    const saved = {};
    let next = 0;
    for await (const [key, value] of store.iterator()) {
      const text = value;
      for (const line of text.split('\n')) applyChanges(saved, decode(line));
      next += 1;
    }

    return {
      saved,
      async save(changes) {
        await store.batch([{ type: 'put', key: keyOf(next++), value: encode(changes) }]);
      },
      async close() {},
    };
  },
};

function keyOf(position: number): string {
  // The store sorts keys as text. Without the padding, record 10 would come before record 9.
  return String(position).padStart(15, '0');
}

function encode(changes: object): string {
  // JSON leaves out a field that is `undefined`. The list of keys keeps such a removal.
  return JSON.stringify([Object.keys(changes), changes]);
}

function decode(text: string): object {
  const [fields, changes] = JSON.parse(text);
  for (const field of fields) if (!Object.hasOwn(changes, field)) changes[field] = undefined;
  return changes;
}
