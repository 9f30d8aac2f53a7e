/** Tests Consul's sessions, locks and transactions over HTTP: formats, limits and missing nodes. */
import { expect, test } from 'vitest';
import { type Cluster, startTestCluster } from '../../testing/cluster.ts';
import { requestFrom } from '../../testing/http.ts';

async function startStore(size = 1) {
  const cluster = await startTestCluster({ size });
  const leader = await cluster.leader();
  return {
    cluster,
    request: requestFrom(cluster, leader),
    create: (body?: object) => createSession(cluster, leader, body),
  };
}

async function createSession(cluster: Cluster, node: string, body?: object): Promise<string> {
  const { text } = await requestFrom(cluster, node)('PUT', 'session/create', body && JSON.stringify(body));
  return JSON.parse(text).ID;
}

test('a session is created, shown, renewed and destroyed', async () => {
  const { request, create } = await startStore();
  const id = await create({ Name: 'mine', ttl: '90s', LockDelay: 5, Behavior: 'delete', Checks: ['serfHealth'] });
  const session = {
    ID: id,
    Name: 'mine',
    Node: 'n1',
    LockDelay: 5_000_000_000,
    Behavior: 'delete',
    TTL: '90s',
    NodeChecks: [],
    ServiceChecks: null,
    CreateIndex: expect.any(Number),
    ModifyIndex: expect.any(Number),
  };
  const other = await create();
  for (const path of [`session/info/${id}`, 'session/list', 'session/node/n1'])
    expect(JSON.parse((await request('GET', path)).text)).toContainEqual(session);
  expect(JSON.parse((await request('GET', `session/info/${other}`)).text)).toMatchObject([
    { Name: '', LockDelay: 15_000_000_000, Behavior: 'release', TTL: '' },
  ]);
  expect(JSON.parse((await request('PUT', `session/renew/${id}`)).text)).toEqual([session]);
  expect((await request('PUT', `session/destroy/${id}`)).text).toBe('true');
  expect((await request('PUT', `session/destroy/${id}`)).text).toBe('true');
  expect((await request('GET', `session/info/${id}`)).text).toBe('[]');
  expect(await request('PUT', `session/renew/${id}`)).toMatchObject({
    status: 404,
    text: `Session id '${id}' not found`,
  });
});

test('refuses invalid sessions', async () => {
  const { request } = await startStore();
  for (const [body, message] of [
    ['{"TTL":"soon"}', 'Invalid Session TTL "soon"'],
    ['{"Behavior":"keep"}', 'Invalid Behavior "keep"'],
    ['{"Node":"n9"}', 'Missing node registration'],
    ['{"Checks":["web"]}', 'Missing check registration'],
    ['{"LockDelay":"soon"}', 'Invalid LockDelay'],
    ['[]', 'Expected: a JSON object'],
    ['{', 'Cannot read the body as JSON'],
  ])
    expect(await request('PUT', 'session/create', body)).toMatchObject({
      status: 400,
      text: expect.stringContaining(message as string),
    });
});

test('a lock is acquired and released, and a key shows its holder', async () => {
  const { request, create } = await startStore();
  const [a, b] = [await create({ LockDelay: '0s' }), await create()];
  const readLock = async () => JSON.parse((await request('GET', 'kv/lock')).text)[0];
  expect((await request('PUT', `kv/lock?acquire=${a}&flags=3`, 'a')).text).toBe('true');
  expect(await readLock()).toMatchObject({ Session: a, LockIndex: 1, Flags: 3, Value: 'YQ==' });
  expect((await request('PUT', `kv/lock?acquire=${b}`, 'b')).text).toBe('false');
  expect((await request('PUT', `kv/lock?release=${b}`, 'b')).text).toBe('false');
  expect(await request('PUT', 'kv/lock?acquire=nobody', 'b')).toMatchObject({
    status: 500,
    text: 'invalid session "nobody"',
  });
  const index = (await readLock()).ModifyIndex;
  const woken = request('GET', `kv/lock?index=${index}&wait=60s`);
  await request('PUT', `session/destroy/${a}`);
  expect(JSON.parse((await woken).text)[0]).not.toHaveProperty('Session');
  expect((await request('PUT', `kv/lock?acquire=${b}`, 'b')).text).toBe('true');
  expect(await readLock()).toMatchObject({ Session: b, LockIndex: 2 });
});

test('a transaction returns its results, or its errors with status 409', async () => {
  const { request } = await startStore();
  const txn = async (operations: object[]) => {
    const { status, text } = await request('PUT', 'txn', JSON.stringify(operations.map((KV) => ({ KV }))));
    return { status, text };
  };
  const done = await txn([
    { Verb: 'set', Key: 'a', Value: 'eA==', Flags: 0 },
    { Verb: 'get', Key: 'a' },
  ]);
  expect(JSON.parse(done.text)).toMatchObject({
    Results: [{ KV: { Key: 'a', Value: null } }, { KV: { Key: 'a', Value: 'eA==' } }],
    Errors: null,
  });
  expect(
    await txn([
      { Verb: 'set', Key: 'b', Value: '' },
      { Verb: 'get', Key: 'c' },
    ]),
  ).toEqual({
    status: 409,
    text: '{"Results":null,"Errors":[{"OpIndex":1,"What":"key \\"c\\" doesn\'t exist"}]}',
  });
  expect((await request('GET', 'kv/b')).status).toBe(404);
  const flags = '[{"KV":{"Verb":"set","Key":"a","Flags":18446744073709551615}}]';
  expect((await request('PUT', 'txn', flags)).text).toContain('"Flags":18446744073709551615');
  for (const [body, status] of [
    ['{}', 400],
    ['[{"Node":{}}]', 400],
    ['[{"KV":{"Verb":"steal","Key":"a"}}]', 409],
    ['[{"KV":{"Verb":"set"}}]', 409],
    ['[{"KV":{"Verb":"set","Key":"a","Value":"?"}}]', 400],
    [JSON.stringify(Array(129).fill({ KV: { Verb: 'get', Key: 'a' } })), 413],
  ] as const)
    expect((await request('PUT', 'txn', body)).status, body.slice(0, 60)).toBe(status);
});

test('a majority is enough for the first session, also with fractions of a millisecond; reads add no entry', async () => {
  const { cluster, request } = await startStore(3);
  const follower = cluster.ids.find((id) => cluster.node(id).status().state.role === 'follower') as string;
  await cluster.crash(follower);
  const { ID } = JSON.parse((await request('PUT', 'session/create', '{"TTL":"16.1s","LockDelay":15000}')).text);
  const leader = cluster.node(await cluster.leader());
  const { lastIndex } = leader.status().state;
  for (const path of ['session/list', `session/info/${ID}`])
    expect(JSON.parse((await request('GET', path)).text)).toMatchObject([{ ID, TTL: '16.1s', LockDelay: 1e6 }]);
  expect((await request('PUT', 'txn', '[{"KV":{"Verb":"get-tree"}}]')).status).toBe(200);
  expect(leader.status().state.lastIndex).toBe(lastIndex);
});
