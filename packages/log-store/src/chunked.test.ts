/** Tests that chunks are saved separately, that unneeded ones are deleted, and that a crash at any step loses no save. */
import type { Changes } from '@weekend/protocol';
import { expect, test } from 'vitest';
import { growingLogStore, MemoryChunks, MemoryStore } from '../testing/memory-store.ts';
import { chunkedLogStore } from './chunked.ts';
import { compactingLogStore } from './compacting.ts';
import type { Saved } from './log-store.ts';

const name = { field: 'snapshot', list: 'chunks' };
const compacting = compactingLogStore(growingLogStore, 2);
const open = (store: MemoryStore) => chunkedLogStore(compacting, name, new MemoryChunks(store)).open(store);

/** Returns a save that replaces all fields. Each letter of `chunks` is one chunk. */
const snapshot = (lastIndex: number, chunks: string): Changes<Saved> => ({
  snapshot: { lastIndex, chunks: [...chunks] },
  log: [],
});

const chunksIn = ({ chunks }: MemoryStore) => [...chunks.values()];

test('saves chunks outside the log and restores them', async () => {
  const store = new MemoryStore();
  const log = await open(store);
  log.writeAhead(['a', 'b']);
  await log.save(snapshot(1, 'abc'));
  await log.save(snapshot(2, 'bcd'));
  await log.close();
  expect(chunksIn(store)).toEqual(['b', 'c', 'd']);
  expect([...store.contents.values()].filter((value) => value.includes('"b"'))).toEqual([]);
  const again = await open(store);
  expect(again.saved).toEqual(snapshot(2, 'bcd'));
  await again.save(snapshot(3, 'de'));
  await again.close();
  expect(chunksIn(store)).toEqual(['d', 'e']);
});

test('writes a chunk only once', async () => {
  const store = new MemoryStore();
  const log = await open(store);
  const written: string[] = [];
  store.chunks.set = (number, chunk) => {
    written.push(chunk);
    return Map.prototype.set.call(store.chunks, number, chunk);
  };
  for (const chunks of ['a', 'ab', 'abc', '']) log.writeAhead([...chunks]);
  await log.save(snapshot(1, 'abcd'));
  await log.save(snapshot(1, 'abcd'));
  log.writeAhead(['x']);
  await log.save(snapshot(2, 'xy'));
  await log.close();
  expect(written.join('')).toBe('abcdxy');
});

test('keeps the order of saves that are called while chunks are written', async () => {
  const store = new MemoryStore();
  const log = await open(store);
  const saves = [
    snapshot(1, 'abc'),
    { log: { from: 0, items: [7] } },
    snapshot(2, 'xyz'),
    { log: { from: 0, items: [8] } },
  ];
  await Promise.all(saves.map((changes) => log.save(changes)));
  await log.close();
  expect((await open(store)).saved).toEqual({ ...snapshot(2, 'xyz'), log: [8] });
});

test('deletes the chunks of a snapshot that was never saved', async () => {
  const store = new MemoryStore();
  const log = await open(store);
  log.writeAhead(['a']);
  log.writeAhead(['a', 'b']);
  await log.close();
  expect(chunksIn(store)).toEqual(['a', 'b']);
  await (await open(store)).close();
  expect(chunksIn(store)).toEqual([]);
});

test('restores the last save after every sequence of four writes of two snapshots', async () => {
  const steps = ['a', 'ab', 'x'].flatMap((chunks) => [true, false].map((isSave) => ({ chunks, isSave })));
  for (let sequence = 0; sequence < steps.length ** 4; sequence++) {
    const store = new MemoryStore();
    const log = await open(store);
    let expected: Changes<Saved> = {};
    for (const digit of sequence.toString(steps.length).padStart(4, '0')) {
      const { chunks, isSave } = steps[Number(digit)] as (typeof steps)[number];
      if (isSave) {
        expected = snapshot(1, chunks);
        await log.save(expected);
      } else log.writeAhead([...chunks]);
    }
    await log.close();
    expect((await open(store)).saved).toEqual(expected);
  }
});

test('loses no save after a crash at any step', async () => {
  const saves = ['ab', 'bc', 'c', 'cde'].map((chunks, i) => snapshot(i, chunks));
  for (let steps = 0; steps < 40; steps++) {
    const store = new MemoryStore();
    store.operationsLeft = steps;
    const log = await open(store);
    let done = 0;
    try {
      for (; done < saves.length; done++) await log.save(saves[done] as Changes<Saved>);
    } catch {
      // The interrupted save may exist or not.
    }
    await log.close();
    const { saved } = await open(new MemoryStore(store.contents, store.chunks));
    expect([saves[done - 1] ?? {}, saves[done] ?? saves.at(-1)]).toContainEqual(saved);
  }
});

test('opens nothing if a chunk is missing', async () => {
  const store = new MemoryStore();
  const log = await open(store);
  await log.save(snapshot(1, 'ab'));
  await log.close();
  store.chunks.delete(1);
  await expect(open(store)).rejects.toThrow('chunk 1 is missing');
});
