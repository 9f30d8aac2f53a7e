/** Saves data with the log store of stage 06, and records what it writes to an empty store. */
import { VirtualWorld } from '@weekend/concurrency';
import type { LogStore, OrderedStore } from '@weekend/log-store';

interface DiskEvent {
  side: 'caller' | 'disk';
  text: string;
}

const saves = [
  { currentTerm: 1, votedFor: 'n2' },
  { log: { from: 0, items: ['a', 'b'] } },
  { log: { from: 1, items: ['c'] } },
];

export async function recordDisk(stage: LogStore): Promise<DiskEvent[]> {
  const world = new VirtualWorld();
  const events: DiskEvent[] = [];
  await world.run(async () => {
    const log = await stage.open(recordingStore(world, events));
    events.length = 0;
    await Promise.all(
      saves.map(async (changes, i) => {
        await world.wait(2 * i);
        events.push({ side: 'caller', text: `save ${i + 1}: ${JSON.stringify(changes)}` });
        await log.save(changes);
        events.push({ side: 'caller', text: `save ${i + 1} done` });
      }),
    );
  });
  return events;
}

function recordingStore(world: VirtualWorld, events: DiskEvent[]): OrderedStore {
  const contents = new Map<string, string>();
  return {
    get: async (key) => contents.get(key),
    async batch(operations, { sync = false } = {}) {
      for (const each of operations) {
        if (each.type === 'put') contents.set(each.key, each.value);
        else contents.delete(each.key);
        events.push({
          side: 'disk',
          text: each.type === 'put' ? `put ${each.key} = ${each.value}` : `del ${each.key}`,
        });
      }
      await world.wait(sync ? 10 : 0);
      if (sync) events.push({ side: 'disk', text: 'synced' });
    },
    async *iterator({ gte = '', lt = '\uffff', reverse = false } = {}) {
      const keys = [...contents.keys()].filter((key) => key >= gte && key < lt).sort();
      for (const key of reverse ? keys.reverse() : keys) yield [key, contents.get(key) ?? ''];
    },
  };
}
