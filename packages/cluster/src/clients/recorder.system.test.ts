/** Tests the history that clients record, and its verdict. */
import { type Client, RequestFailed, WriteOutcomeUnknown } from '@weekend/client';
import { expect, test } from 'vitest';
import { judge, Recorder } from './recorder.ts';

/** Returns a client of a store in memory. With `losesResponses`, it acknowledges writes without storing them. */
function store(): Client & { losesResponses: boolean; fail: Error | undefined } {
  const pairs = new Map<string, string>();
  const pairOf = (key: string) => ({
    key,
    value: Buffer.from(pairs.get(key) ?? ''),
    flags: 0,
    createIndex: 1,
    modifyIndex: 1,
  });
  return {
    losesResponses: false,
    fail: undefined,
    async put(key, value) {
      if (this.fail) throw this.fail;
      if (!this.losesResponses) pairs.set(key, String(value));
      return 1;
    },
    get: async (key) => (pairs.has(key) ? pairOf(key) : undefined),
    list: async (prefix) => [...pairs.keys()].filter((key) => key.startsWith(prefix)).map(pairOf),
    cas: async () => true,
    delete: async () => true,
    deleteTree: async () => {},
    close() {},
  };
}

test('a history in which each read returns the last write is linearizable', async () => {
  const recorder = new Recorder();
  const client = store();
  await recorder.put('c1', client, 'own/1', 'one');
  await recorder.get('c2', client, 'own/1');
  await recorder.getAll('last look', client, 'own/');
  expect(judge(recorder.history)).toEqual({ kind: 'linearizable', operations: 3 });
});

test('finds a lost write at the end, even if no client read it before', async () => {
  const recorder = new Recorder();
  const client = store();
  client.losesResponses = true;
  expect(await recorder.put('c1', client, 'own/1', 'one')).toBe(true);
  await recorder.getAll('last look', client, 'own/');
  expect(judge(recorder.history)).toMatchObject({ kind: 'not shown', words: expect.stringContaining('own/1') });
});

test('rejects a history in which a refused write was executed', async () => {
  const recorder = new Recorder();
  const client = store();
  await client.put('own/1', 'one');
  client.fail = new RequestFailed('nothing was done');
  await recorder.put('c1', client, 'own/1', 'one');
  await recorder.getAll('last look', client, 'own/');
  expect(judge(recorder.history).kind).toBe('not shown');
});

test('a write with an unknown outcome may be stored or not', async () => {
  for (const isThere of [true, false]) {
    const recorder = new Recorder();
    const client = store();
    if (isThere) await client.put('own/1', 'one');
    client.fail = new WriteOutcomeUnknown('who knows');
    expect(await recorder.put('c1', client, 'own/1', 'one')).toBe(false);
    await recorder.getAll('last look', client, 'own/');
    expect(judge(recorder.history).kind).toBe('linearizable');
    expect(recorder.counts).toMatchObject({ acknowledged: 0, refused: 0, unknown: 1 });
  }
});

test('throws unexpected errors of the client instead of recording them', async () => {
  const client = store();
  client.fail = new TypeError('broken');
  await expect(new Recorder().put('c1', client, 'own/1', 'one')).rejects.toThrow('broken');
});
