/** Tests that the key-value API behaves like Consul's, on a cluster of real nodes. */
import { connect } from '@weekend/client';
import { expect, test } from 'vitest';
import { startTestCluster } from '../../testing/cluster.ts';
import { indexOf, requestFrom } from '../../testing/http.ts';

/** Returns functions that send requests to the leader and to a follower. */
async function startStore() {
  const cluster = await startTestCluster();
  const leader = await cluster.leader();
  const follower = cluster.ids.find((id) => id !== leader) as string;
  return {
    cluster,
    leader,
    follower,
    request: requestFrom(cluster, leader),
    requestFollower: requestFrom(cluster, follower),
  };
}

test('a list returns the index of the last write or delete below its prefix', async () => {
  // With one node there is exactly one election. Each election adds an entry to the log and so changes the indexes.
  const cluster = await startTestCluster({ size: 1 });
  const request = requestFrom(cluster, await cluster.leader());
  const set = (key: string) => request('PUT', `kv/${key}`, 'test');
  await set('foo');
  const [created] = JSON.parse((await request('GET', 'kv/foo')).text);
  // The election of the leader has added the first entry to the log.
  const start = created.CreateIndex - 1;
  await set('foo');
  const [updated] = JSON.parse((await request('GET', 'kv/foo')).text);
  expect([updated.CreateIndex - start, updated.ModifyIndex - start]).toEqual([1, 2]);

  const expectedKeys = ['foo/bar/baz', 'foo/bar/zip', 'foo/bar/zip/zorp', 'zab', 'zap'];
  for (const key of expectedKeys) await set(key);
  const base = updated.ModifyIndex;
  const list = async (prefix: string) => {
    const response = await request('GET', `kv/${prefix}?recurse`);
    return { index: indexOf(response) - base, keys: JSON.parse(response.text).map(({ Key }: { Key: string }) => Key) };
  };
  expect(await list('foo/bar/zip')).toEqual({ index: 3, keys: ['foo/bar/zip', 'foo/bar/zip/zorp'] });
  const keys = await request('GET', 'kv/foo/bar/?keys&separator=/');
  expect(JSON.parse(keys.text)).toEqual(['foo/bar/baz', 'foo/bar/zip', 'foo/bar/zip/']);
  expect((await request('DELETE', 'kv/foo/bar/baz')).text).toBe('true');
  expect((await list('foo/bar')).index).toBe(6);
  await set('zoo');
  expect((await list('foo/bar')).index).toBe(6);
});

test('returns a pair with the same fields and headers as Consul', async () => {
  const { request, requestFollower } = await startStore();
  expect((await requestFollower('PUT', 'kv/zip?flags=42', 'test')).text).toBe('true');
  const response = await request('GET', 'kv/zip');
  const [{ CreateIndex, ModifyIndex, ...pair }] = JSON.parse(response.text);
  expect(pair).toEqual({ LockIndex: 0, Key: 'zip', Flags: 42, Value: 'dGVzdA==' });
  expect(CreateIndex).toBe(ModifyIndex);
  expect(Object.fromEntries(response.headers)).toMatchObject({
    'content-type': 'application/json',
    'x-consul-index': String(ModifyIndex),
    'x-consul-knownleader': 'true',
    'x-consul-lastcontact': '0',
    'x-consul-effective-consistency': 'leader',
  });
});

test('a missing key returns 404 with an empty body and an index', async () => {
  const { request } = await startStore();
  for (const path of ['kv/nothing', 'kv/nothing?recurse', 'kv/nothing?keys', 'kv/nothing?raw']) {
    const response = await request('GET', path);
    expect([response.status, response.text, indexOf(response) > 0], path).toEqual([404, '', true]);
  }
});

test('accepts binary values and Unicode keys, and `raw` returns the value unchanged', async () => {
  const { cluster, follower, request } = await startStore();
  const bytes = Buffer.from(Array.from({ length: 512 }, (_, i) => i % 256));
  const key = encodeURIComponent('ключ/鍵 100%?&#');
  expect((await request('PUT', `kv/${key}`, bytes)).text).toBe('true');
  const raw = await fetch(`http://${cluster.at(follower)}/v1/kv/${key}?raw`);
  expect(Buffer.from(await raw.arrayBuffer())).toEqual(bytes);
  // Stored content must not run as a script in a browser.
  expect(raw.headers.get('Content-Security-Policy')).toBe('sandbox');
  const [pair] = JSON.parse((await request('GET', `kv/${key}`)).text);
  expect([pair.Key, Buffer.from(pair.Value, 'base64')]).toEqual(['ключ/鍵 100%?&#', bytes]);
});

test('accepts an empty value and the largest allowed value', async () => {
  const { request, requestFollower } = await startStore();
  const bytes = Buffer.alloc(512 * 1024, 0);
  expect((await requestFollower('PUT', 'kv/large', bytes)).text).toBe('true');
  const [pair] = JSON.parse((await request('GET', 'kv/large')).text);
  expect(Buffer.from(pair.Value, 'base64').equals(bytes)).toBe(true);
  expect((await requestFollower('PUT', 'kv/empty')).text).toBe('true');
  expect(JSON.parse((await request('GET', 'kv/empty')).text)[0].Value).toBeNull();
});

test('a check-and-set writes only if the index matches; 0 means that the key must not exist', async () => {
  const { request } = await startStore();
  expect((await request('PUT', 'kv/a?cas=0', '1')).text).toBe('true');
  expect((await request('PUT', 'kv/a?cas=0', '2')).text).toBe('false');
  const [{ ModifyIndex }] = JSON.parse((await request('GET', 'kv/a')).text);
  expect((await request('PUT', `kv/a?cas=${ModifyIndex + 1}`, '3')).text).toBe('false');
  expect((await request('PUT', `kv/a?cas=${ModifyIndex}`, '4')).text).toBe('true');
  expect((await request('GET', 'kv/a?raw')).text).toBe('4');
  expect((await request('DELETE', `kv/a?cas=${ModifyIndex}`)).text).toBe('false');
  expect((await request('DELETE', `kv/a?cas=${ModifyIndex + 1}`)).status).toBe(200);
});

test('a recursive delete removes all keys below the prefix, and all keys if it is empty', async () => {
  const { request, requestFollower } = await startStore();
  for (const key of ['a/1', 'a/2', 'b']) await request('PUT', `kv/${key}`, 'x');
  expect((await requestFollower('DELETE', 'kv/a/?recurse')).text).toBe('true');
  expect(JSON.parse((await request('GET', 'kv/?keys')).text)).toEqual(['b']);
  await request('DELETE', 'kv/?recurse');
  expect(await request('GET', 'kv/?keys')).toMatchObject({ status: 200, text: '[]' });
  expect((await request('GET', 'kv/a?keys')).status).toBe(404);
});

test('returns the name of the consistency mode in a header', async () => {
  const { request, requestFollower } = await startStore();
  await request('PUT', 'kv/a', 'x');
  for (const [parameter, name] of [
    ['', 'leader'],
    ['?consistent', 'consistent'],
  ]) {
    const response = await requestFollower('GET', `kv/a${parameter}`);
    expect([response.headers.get('X-Consul-Effective-Consistency'), indexOf(response) > 0, response.status]).toEqual([
      name,
      true,
      200,
    ]);
  }
  const stale = await requestFollower('GET', 'kv/a?stale');
  expect(stale.headers.get('X-Consul-Effective-Consistency')).toBe('stale');
  expect(stale.headers.get('X-Consul-LastContact')).toMatch(/^\d+$/);
});

test('HEAD returns the status and the headers of GET without a body', async () => {
  const { request } = await startStore();
  const { text: session } = await request('PUT', 'session/create');
  await request('PUT', 'kv/a', 'x');
  const paths = ['kv/a', 'kv/a?raw', 'kv/?keys', 'kv/missing', 'status/leader', 'status/peers', 'session/list'];
  for (const path of [...paths, `session/info/${JSON.parse(session).ID}`]) {
    const [head, get] = [await request('HEAD', path), await request('GET', path)];
    expect([head.status, head.headers.get('Content-Type')], path).toEqual([
      get.status,
      get.headers.get('Content-Type'),
    ]);
    expect(head.text, path).toBe('');
  }
  expect((await request('HEAD', 'txn')).status).toBe(405);
});

test('the status pages return the leader and the peers as host:port', async () => {
  const { cluster, leader, request, requestFollower } = await startStore();
  const address = (id: string) => `127.0.0.1:${cluster.node(id).listen.port}`;
  for (const send of [request, requestFollower]) {
    expect(JSON.parse((await send('GET', 'status/leader')).text)).toBe(address(leader));
    expect(JSON.parse((await send('GET', 'status/peers')).text).sort()).toEqual(cluster.ids.map(address).sort());
  }
});

test('without a majority, writes and normal reads fail after the hold time, and stale reads succeed', async () => {
  const cluster = await startTestCluster({ holdTimeout: 200 });
  const leader = await cluster.leader();
  const [survivor, second] = cluster.ids.filter((id) => id !== leader) as [string, string];
  const request = requestFrom(cluster, survivor);
  // This write must succeed, so it uses a client with its own timeout.
  const client = await connect({ nodes: [cluster.at(leader)], timeout: 120_000 });
  const index = await client.put('a', 'x').finally(() => client.close());
  await cluster.until(survivor, ({ commitIndex }) => Number(commitIndex) >= index);
  await Promise.all([leader, second].map((id) => cluster.crash(id)));
  await cluster.until(survivor, ({ leader }) => leader === null);
  expect(await request('GET', 'kv/a')).toMatchObject({ status: 500, text: 'No cluster leader' });
  expect(await request('PUT', 'kv/a', 'y')).toMatchObject({ status: 500, text: 'No cluster leader' });
  const stale = await request('GET', 'kv/a?stale');
  expect([stale.status, stale.headers.get('X-Consul-KnownLeader')]).toEqual([200, 'false']);
  expect((await request('GET', 'status/leader')).text).toBe('""');
});

test('the error message for an accepted write without a majority says that its outcome is unknown', async () => {
  const cluster = await startTestCluster({ holdTimeout: 200 });
  const leader = await cluster.leader();
  await Promise.all(cluster.ids.filter((id) => id !== leader).map((id) => cluster.crash(id)));
  const response = await requestFrom(cluster, leader)('PUT', 'kv/a', 'x');
  expect([response.status, response.text]).toEqual([
    500,
    'Cannot tell whether the put of "a" was done: no leader has answered within 200 ms',
  ]);
});

test('a write waits during an election and is then executed once', async () => {
  const { cluster, leader, requestFollower } = await startStore();
  await cluster.crash(leader);
  expect(await requestFollower('PUT', 'kv/a', 'x')).toMatchObject({ status: 200, text: 'true' });
  const [{ CreateIndex, ModifyIndex }] = JSON.parse((await requestFollower('GET', 'kv/a')).text);
  expect(CreateIndex).toBe(ModifyIndex);
});

test('flags keep all digits up to 2^64 - 1, `?pretty` indents the JSON, and Consul’s old spelling of `separator` works', async () => {
  const { request, requestFollower } = await startStore();
  for (const flags of ['0', '9007199254740993', '18446744073709551615']) {
    expect((await requestFollower('PUT', `kv/dir/a?dc=dc1&flags=${flags}`, 'x')).text).toBe('true');
    expect((await request('GET', 'kv/dir/a?pretty')).text).toContain(`\n        "Flags": ${flags},\n`);
  }
  expect((await request('GET', 'kv/?keys&seperator=/')).text).toBe('["dir/"]');
});

test('a list that is too large is refused with advice, and smaller reads still work', async () => {
  const { request, requestFollower } = await startStore();
  const value = Buffer.alloc(500_000, 'x');
  for (let i = 0; i < 20; i++) await request('PUT', `kv/big/${i}`, value);
  for (const send of [request, requestFollower]) {
    const refused = await send('GET', 'kv/big/?recurse');
    expect(refused).toMatchObject({ status: 500, text: expect.stringContaining('has 10 MB. Read a longer prefix.') });
  }
  expect(JSON.parse((await requestFollower('GET', 'kv/big/?keys')).text)).toHaveLength(20);
  const readAll = JSON.stringify([{ KV: { Verb: 'get-tree', Key: 'big/' } }]);
  expect(await request('PUT', 'txn', readAll)).toMatchObject({
    status: 409,
    text: expect.stringContaining('reads too much'),
  });
  expect(JSON.parse((await requestFollower('GET', 'kv/big/1?recurse')).text)).toHaveLength(11);
});
