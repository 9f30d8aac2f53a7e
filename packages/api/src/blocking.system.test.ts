/** Tests blocking queries on every node: a query waits until the data changes or its time is up. */
import { expect, test } from 'vitest';
import { startTestCluster } from '../testing/cluster.ts';
import { indexOf, requestFrom } from '../testing/http.ts';

async function startStore() {
  const cluster = await startTestCluster();
  const leader = await cluster.leader();
  const follower = cluster.ids.find((id) => id !== leader) as string;
  return { cluster, leader, request: requestFrom(cluster, leader), requestFollower: requestFrom(cluster, follower) };
}

test('returns immediately if the client’s index is older than the data', async () => {
  const { request } = await startStore();
  await request('PUT', 'kv/a', 'x');
  const index = indexOf(await request('GET', 'kv/a'));
  expect((await request('GET', `kv/a?index=${index - 1}&wait=10m`)).status).toBe(200);
});

test.each([
  ['a changed key', 'kv/a?', 'PUT', 'kv/a', 200],
  ['a deleted key', 'kv/a?', 'DELETE', 'kv/a', 404],
  ['a new key below a prefix', 'kv/a?recurse&', 'PUT', 'kv/ab', 200],
  ['a deleted tree', 'kv/a?keys&', 'DELETE', 'kv/?recurse', 404],
  ['a key, for a stale reader', 'kv/a?stale&', 'PUT', 'kv/a', 200],
])('%s completes blocking queries on the leader and on a follower', async (_what, path, method, written, status) => {
  const { request, requestFollower } = await startStore();
  await request('PUT', 'kv/a', 'before');
  // An index from one node is also valid in a request to another node.
  const index = indexOf(await requestFollower('GET', `${path}index=1`));
  const waiting = [request, requestFollower].map((send) => send('GET', `${path}index=${index}`));
  await request('PUT', 'kv/other/elsewhere', 'x').then(() =>
    request(method, written, method === 'PUT' ? 'after' : undefined),
  );
  for (const response of await Promise.all(waiting)) {
    expect(response.status).toBe(status);
    expect(indexOf(response)).toBeGreaterThan(index);
  }
});

test('without a change, returns the same data when the time is up', async () => {
  const { request } = await startStore();
  await request('PUT', 'kv/a', 'x');
  const index = indexOf(await request('GET', 'kv/a'));
  const response = await request('GET', `kv/a?index=${index}&wait=50ms`);
  expect([response.status, indexOf(response)]).toEqual([200, index]);
});

test('a blocking query continues after the leader crashes', async () => {
  const { cluster, leader, request, requestFollower } = await startStore();
  await request('PUT', 'kv/a', 'before');
  const index = indexOf(await requestFollower('GET', 'kv/a'));
  const waiting = requestFollower('GET', `kv/a?index=${index}`);
  await cluster.crash(leader);
  await requestFollower('PUT', 'kv/a', 'after');
  const [{ Value }] = JSON.parse((await waiting).text);
  expect(Buffer.from(Value, 'base64').toString()).toBe('after');
});

test('a query of sessions waits through renewals and writes, until a session ends', async () => {
  const { request, requestFollower } = await startStore();
  const { ID } = JSON.parse((await request('PUT', 'session/create')).text);
  const index = indexOf(await request('GET', 'session/list'));
  const waiting = ['list', `info/${ID}`].map((path) => requestFollower('GET', `session/${path}?index=${index}`));
  for (const path of [`session/renew/${ID}`, `kv/a?acquire=${ID}`, `session/destroy/${ID}`])
    await requestFollower('PUT', path);
  for (const response of await Promise.all(waiting))
    expect([response.text, indexOf(response) > index]).toEqual(['[]', true]);
});
