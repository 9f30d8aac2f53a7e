/** 06 · Log store: the file that the steps of the task lead to. */
import { checksum, type LogStore } from '@weekend/log-store';
import { applyChanges } from '@weekend/protocol';

export const logStore: LogStore = {
  // step 1
  async open(store) {
    const saved = {};
    let next = 0;
    // step 6
    let isTorn = false;
    for await (const [key, value] of store.iterator()) {
      // step 6
      // why: A power failure can tear only the last record. After a gap or an earlier bad one, synced data is lost.
      if (isTorn || key !== keyOf(next)) throw new Error(`Cannot open the log: record ${next} is damaged or missing`);
      // step 1 to 4 only: const text = value;
      // step 5
      const text = value.slice(8);
      // step 5
      // why: The saves of a torn record never resolved, so no reply depends on them, and the record can be ignored.
      if (value !== withChecksum(text)) {
        // step 6
        isTorn = true;
        continue;
      }
      for (const line of text.split('\n')) applyChanges(saved, decode(line));
      next += 1;
    }
    // step 7
    // why: A killed process can leave its last record only in the cache. The node must not act on it before a sync.
    await store.batch([], { sync: true });

    // step 3
    const waiting: string[] = [];
    // step 3
    let durable = Promise.resolve();
    // step 4
    let isClosed = false;
    // step 3
    function flush(): Promise<void> {
      // step 3 to 4 only: const value = waiting.splice(0).join('\n');
      // step 5
      const value = withChecksum(waiting.splice(0).join('\n'));
      // why: Raft, Figure 2: without the sync, a power failure could erase a vote that the node has already sent.
      return store.batch([{ type: 'put', key: keyOf(next++), value }], { sync: true });
    }

    return {
      saved,
      async save(changes) {
        // step 1 only: await store.batch([{ type: 'put', key: keyOf(next++), value: encode(changes) }]);
        // step 2 only: await store.batch([{ type: 'put', key: keyOf(next++), value: encode(changes) }], { sync: true });
        // step 4
        if (isClosed) throw new Error('Cannot save: the log is closed');
        // step 3
        waiting.push(encode(changes));
        // step 3
        // why: The first waiting save schedules a batch, and later ones share its sync. Only one batch runs at a time.
        if (waiting.length === 1) durable = durable.then(flush);
        // step 3
        // why: A save waits for the batch that contains it. The batch that is already running does not.
        await durable;
      },
      async close() {
        // step 4
        isClosed = true;
        // step 4
        // why: Without this wait, the process could end before the last saves. Their callers already get any error.
        await durable.catch(() => {});
      },
    };
  },
};

function keyOf(position: number): string {
  // why: The store sorts keys as text. Without the padding, record 10 would come before record 9.
  return String(position).padStart(15, '0');
}

function encode(changes: object): string {
  // why: JSON leaves out a field that is `undefined`. The list of keys keeps such a removal.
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
