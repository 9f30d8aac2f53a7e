/** Tests what a node answers while it has no leader, and after a restart. */
import { expect, test } from 'vitest';
import { type Cluster, startTestCluster } from '../testing/cluster.ts';
import { requestFrom } from '../testing/http.ts';

async function readPage(cluster: Cluster, id: string, page: string): Promise<string> {
  const response = await fetch(`http://${cluster.at(id)}${page}`);
  return `${response.status} ${(await response.text()).trim()}`;
}

test('a restarted node is not ready and reports no key as missing, until it has caught up', async () => {
  const cluster = await startTestCluster({ holdTimeout: 300, hasRestarts: true });
  const request = requestFrom(cluster, 'n1');
  await expect.poll(async () => (await request('PUT', 'kv/a', 'x')).text).toBe('true');
  for (const id of cluster.ids) await cluster.crash(id);
  await cluster.start('n1');
  // More watchers than the queue of reads runs at a time.
  const watchers = Array.from({ length: 300 }, (_, i) => `kv/${i}?index=1`);
  const paths = ['kv/a?stale', 'kv/?recurse&stale', 'kv/?keys&stale', 'kv/a?stale&index=1', ...watchers];
  const responses = await Promise.all(paths.map((path) => request('GET', path)));
  expect(new Set(responses.map(({ status, text }) => `${status} ${text}`))).toEqual(new Set(['500 No cluster leader']));
  expect(await readPage(cluster, 'n1', '/readyz')).toBe('503 This node has no leader.');
  expect(await readPage(cluster, 'n1', '/leader')).toBe('503 This node has no leader.');
  expect(await readPage(cluster, 'n1', '/healthz')).toBe('200 ok');

  await cluster.start('n2');
  await expect.poll(() => readPage(cluster, 'n1', '/readyz')).toBe('200 ok');
  await expect.poll(() => readPage(cluster, 'n1', '/leader')).toMatch(/^200 n[12]$/);
  await cluster.crash('n2');
  await expect.poll(() => readPage(cluster, 'n1', '/v1/kv/a?stale&raw')).toBe('200 x');
});
