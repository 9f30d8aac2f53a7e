/** A correct file after step 5. `npm run stubs` generates it. */
import { checksum, type LogStore } from '@weekend/log-store';
import { applyChanges } from '@weekend/protocol';

export const logStore: LogStore = {
  async open(store) {
    const saved = {};
    let next = 0;
    for await (const [key, value] of store.iterator()) {
      const text = value.slice(8);
      // The saves of a torn record never resolved, so no reply depends on them, and the record can be ignored.
      if (value !== withChecksum(text)) {
        continue;
      }
      for (const line of text.split('\n')) applyChanges(saved, decode(line));
      next += 1;
    }

    const waiting: string[] = [];
    let durable = Promise.resolve();
    let isClosed = false;
    function flush(): Promise<void> {
      const value = withChecksum(waiting.splice(0).join('\n'));
      // Raft, Figure 2: without the sync, a power failure could erase a vote that the node has already sent.
      return store.batch([{ type: 'put', key: keyOf(next++), value }], { sync: true });
    }

    return {
      saved,
      async save(changes) {
        if (isClosed) throw new Error('Cannot save: the log is closed');
        waiting.push(encode(changes));
        // The first waiting save schedules a batch, and later ones share its sync. Only one batch runs at a time.
        if (waiting.length === 1) durable = durable.then(flush);
        // A save waits for the batch that contains it. The batch that is already running does not.
        await durable;
      },
      async close() {
        isClosed = true;
        // Without this wait, the process could end before the last saves. Their callers already get any error.
        await durable.catch(() => {});
      },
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

function withChecksum(text: string): string {
  return checksum(text).toString(16).padStart(8, '0') + text;
}
