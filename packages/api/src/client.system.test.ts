/**
 * Tests `@weekend/client` with a real cluster: each method, and that no acknowledged write is lost when the leader is killed.
 */
// @module-tag isolated

import { type Client, connect, RequestFailed, WriteOutcomeUnknown } from '@weekend/client';
import { freePort } from '@weekend/process/free-ports';
import { expect, onTestFinished, test, vi } from 'vitest';
import { type Cluster, startTestCluster } from '../testing/cluster.ts';

const timeout = 120_000;

async function connectClient(cluster: Cluster, nodes: readonly string[]): Promise<Client> {
  const client = await connect({ nodes: nodes.map((id) => cluster.at(id)), timeout });
  onTestFinished(() => client.close());
  return client;
}

test('puts, gets, lists, checks and deletes, in each mode', async () => {
  const cluster = await startTestCluster();
  const store = await connectClient(cluster, cluster.ids);
  const index = await store.put('a/1', 'grüezi', { flags: 3 });
  expect(await store.get('a/1')).toEqual({
    key: 'a/1',
    value: Buffer.from('grüezi'),
    flags: 3,
    createIndex: index,
    modifyIndex: index,
  });
  expect(await store.cas('a/1', Buffer.from([0, 255]), index)).toBe(true);
  expect(await store.cas('a/1', 'no', index)).toBe(false);
  expect(await store.cas('a/2', 'new', 0)).toBe(true);
  for (const mode of ['default', 'consistent'] as const)
    expect((await store.list('a/', { mode })).map(({ key, value }) => [key, [...value]])).toEqual([
      ['a/1', [0, 255]],
      ['a/2', [...Buffer.from('new')]],
    ]);
  expect((await store.get('a/1', { mode: 'stale' }))?.key ?? 'a/1').toBe('a/1');
  expect(await store.delete('a/1', { cas: index })).toBe(false);
  expect(await store.delete('a/1')).toBe(true);
  await store.deleteTree('a/');
  expect(await store.get('a/2')).toBeUndefined();
});

test('a client that is connected only to a follower reaches the leader through it', async () => {
  const cluster = await startTestCluster();
  const leader = await cluster.leader();
  const store = await connectClient(cluster, [cluster.ids.find((id) => id !== leader) as string]);
  await store.put('a', 'x');
  expect((await store.get('a', { mode: 'consistent' }))?.value.toString()).toBe('x');
});

test('after the leader is killed during pipelined writes, each acknowledged write exists exactly once', async () => {
  const cluster = await startTestCluster();
  const leader = await cluster.leader();
  const store = await connectClient(cluster, cluster.ids);
  const acknowledged = new Map<string, number>();
  const workers = 64;
  const writesPerWorker = 40;
  let crash: Promise<void> | undefined;
  await Promise.all(
    Array.from({ length: workers }, async (_, worker) => {
      for (let i = 0; i < writesPerWorker; i++) {
        const key = `${worker}/${i}`;
        acknowledged.set(key, await store.put(key, key));
        if (acknowledged.size === (workers * writesPerWorker) / 4) crash = cluster.crash(leader);
      }
    }),
  );
  await crash;
  const pairs = await store.list('', { mode: 'consistent' });
  expect(pairs).toHaveLength(workers * writesPerWorker);
  for (const { key, value, createIndex, modifyIndex } of pairs) {
    // If the write was executed twice, `modifyIndex` is higher than `createIndex`.
    expect([value.toString(), createIndex, modifyIndex]).toEqual([key, acknowledged.get(key), acknowledged.get(key)]);
  }
});

test('explains invalid requests, and continues to serve valid ones', async () => {
  const cluster = await startTestCluster();
  const store = await connectClient(cluster, cluster.ids);
  await expect(store.put('a', Buffer.alloc(600_000))).rejects.toThrow(
    'Cannot do the put of "a": its value has 600000 bytes. Expected: at most 524288',
  );
  await expect(store.get('')).rejects.toThrow('Cannot do the get of "": Missing key name');
  await expect(store.put('k'.repeat(10_000), 'x')).rejects.toThrow('its key has 10000 bytes. Expected: at most 1024');
  await store.put('a', 'x');
});

test('without a majority, the outcome of an accepted write is unknown, and a refused write is not executed', async () => {
  const cluster = await startTestCluster();
  const leader = await cluster.leader();
  const followers = cluster.ids.filter((id) => id !== leader);
  const store = await connectClient(cluster, cluster.ids);
  await store.put('a', 'x');
  await Promise.all(followers.map((id) => cluster.crash(id)));
  let now = performance.now();
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => now);
  onTestFinished(() => clock.mockRestore());
  /** Starts a write, moves the clock to its deadline, and returns its error. */
  function writeError(): Promise<unknown> {
    const write = store.put('a', 'y');
    now += timeout;
    return write.catch((error: unknown) => error);
  }
  expect(await writeError()).toBeInstanceOf(WriteOutcomeUnknown);
  await cluster.crash(leader);
  // The client may not know yet that the leader has crashed. Then the outcome of the write is unknown, and the test
  // writes again.
  while (!((await writeError()) instanceof RequestFailed));
});

test('a client reconnects after all nodes were down', async () => {
  const cluster = await startTestCluster({ hasRestarts: true });
  await cluster.leader();
  const store = await connectClient(cluster, cluster.ids);
  await store.put('a', 'x');
  await Promise.all(cluster.ids.map((id) => cluster.crash(id)));
  const later = store.put('b', 'y');
  await Promise.all(cluster.ids.map((id) => cluster.start(id)));
  await later;
  expect((await store.get('a'))?.value.toString()).toBe('x');
});

test('the error message lists the nodes that could not be reached', async () => {
  const closed = `127.0.0.1:${await freePort()}`;
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  const connecting = connect({ nodes: [closed], timeout: 100 });
  // The first timer is the timeout. The client sets a second one for its retry when the connection is refused.
  while (vi.getTimerCount() < 2) await new Promise(setImmediate);
  vi.advanceTimersByTime(100);
  await expect(connecting).rejects.toThrow(
    /^Cannot connect: no node was reached within 100 ms \(127\.0\.0\.1:\d+: .*ECONNREFUSED/,
  );
  for (const node of ['nonsense:port', '127.0.0.1', '127.0.0.1:80/v1', ''])
    await expect(connect({ nodes: [closed, node] })).rejects.toThrow(`Cannot connect to "${node}". Expected host:port`);
  await expect(connect({ nodes: [] })).rejects.toThrow('no nodes are given');
});

test('closing the client rejects its pending requests', async () => {
  const cluster = await startTestCluster();
  const leader = await cluster.leader();
  const store = await connectClient(cluster, cluster.ids);
  await Promise.all(cluster.ids.filter((id) => id !== leader).map((id) => cluster.crash(id)));
  const waiting = store.put('a', 'x');
  store.close();
  await expect(waiting).rejects.toThrow('this client was closed');
});
