/** Tests many large reads at once over both protocols, and the backup route. */
import { once } from 'node:events';
import { get, type IncomingMessage } from 'node:http';
import { connect } from '@weekend/client';
import { expect, onTestFinished, test } from 'vitest';
import { startTestCluster } from '../../testing/cluster.ts';
import { indexOf, requestFrom } from '../../testing/http.ts';

async function startWithLargeKeys(count: number) {
  const cluster = await startTestCluster();
  const leader = await cluster.leader();
  const follower = cluster.ids.find((id) => id !== leader) as string;
  const write = requestFrom(cluster, leader);
  for (let i = 0; i < count; i++) await write('PUT', `kv/big/${i}`, 'x'.repeat(400_000));
  return { cluster, follower, write, read: requestFrom(cluster, follower) };
}

test('a follower answers many large lists with the latest write, and wakes their watchers', async () => {
  const { cluster, follower, write, read } = await startWithLargeKeys(3);
  const store = await connect({ nodes: [cluster.at(follower)], timeout: 120_000 });
  onTestFinished(() => store.close());
  await write('PUT', 'kv/big/last', 'x');
  const many = <T>(ask: () => Promise<T>) => Promise.all(Array.from({ length: 20 }, ask));
  const [responses, lists] = await Promise.all([
    many(() => read('GET', 'kv/big/?recurse&consistent')),
    many(() => store.list('big/', { mode: 'consistent' })),
  ]);
  for (const list of [...lists, ...responses.map(({ text }) => JSON.parse(text))]) expect(list).toHaveLength(4);
  const first = await read('GET', 'kv/big/?recurse');
  expect(first.headers.get('X-Consul-LastContact')).toBe('0');
  // Go's clients keep an idle connection for 90 s.
  expect(first.headers.get('Keep-Alive')).toBe('timeout=120');
  const watchers = many(() => read('GET', `kv/big/?recurse&index=${indexOf(first)}`));
  await write('DELETE', 'kv/big/last');
  for (const { text } of await watchers) expect(JSON.parse(text)).toHaveLength(3);
});

test('a program gets a clear error for a list that is too large, and a node sends two backups at a time', async () => {
  const { cluster, follower, read } = await startWithLargeKeys(40);
  const store = await connect({ nodes: [cluster.at(follower)], timeout: 120_000 });
  onTestFinished(() => store.close());
  await expect(store.list('big/')).rejects.toThrow(/^Cannot do the list of "big\/": the result has 16 MB/);
  const start = async () => (await once(get(`http://${cluster.at(follower)}/v1/operator/backup`), 'response'))[0];
  const unread: IncomingMessage[] = [await start(), await start()];
  expect((await read('GET', 'operator/backup')).status).toBe(429);
  for (const response of unread) response.destroy();
  const firstLine = async () => (await read('GET', 'operator/backup')).text.split('\n', 1)[0];
  await expect.poll(firstLine, { timeout: 60_000 }).toContain('"count":40');
});
