/** Tests the texts of the last entries of a real node. */
import { expect, test } from 'vitest';
import { startTestCluster } from '../../testing/cluster.ts';
import { requestFrom } from '../../testing/http.ts';

test('names the key of each kind of write, for the last eight entries', async () => {
  const cluster = await startTestCluster({ size: 1 });
  const send = requestFrom(cluster, await cluster.leader());
  const readLog = async (): Promise<{ index: number; text: string }[]> =>
    JSON.parse((await send('GET', 'operator/raft/log')).text);
  await send('PUT', 'kv/都市', '京都');
  await send('PUT', 'kv/a', '😀'.repeat(10_000));
  await send('DELETE', 'kv/a');
  await send('DELETE', 'kv/b/?recurse');
  await send('PUT', 'txn', JSON.stringify([{ KV: { Verb: 'set', Key: 'c', Value: '' } }]));
  const texts = ['', '都市=京都', `a=${'😀'.repeat(38)}`, 'delete a', 'delete-tree b/', 'set c'];
  expect(await readLog()).toEqual(texts.map((text, i) => ({ index: i + 1, term: 1, text })));
  for (const key of 'wxyz') await send('PUT', `kv/${key}`, '');
  expect((await readLog()).map(({ index }) => index)).toEqual([3, 4, 5, 6, 7, 8, 9, 10]);
  expect(JSON.stringify(cluster.node('n1').status())).not.toContain('z=');
  await send('PUT', 'kv/z?cas=0', 'refused');
  await send('DELETE', 'kv/z?cas=1');
  expect((await readLog()).slice(-2).map(({ text }) => text)).toEqual(['cas z=refused', 'cas delete z']);
});
