/** Tests requests that `fetch` cannot send: unclean paths, and an offer to upgrade to HTTP/2. */
import { once } from 'node:events';
import { type RequestOptions, request } from 'node:http';
import { text } from 'node:stream/consumers';
import { expect, test } from 'vitest';
import { startTestCluster } from '../test/cluster.ts';

async function startNode(): Promise<(options: RequestOptions, body?: string) => Promise<string>> {
  const cluster = await startTestCluster({ size: 1 });
  const url = `http://${cluster.at(await cluster.leader())}`;
  return async (options, body) => text((await once(request(url, options).end(body), 'response'))[0]);
}

test('each spelling of a path is a key of its own', async () => {
  const send = await startNode();
  const keys = ['a/b', 'a//b', '/a/b', 'a/./b', 'a/c/../b', '../../status', 'a%0Ab', '%00'];
  for (const key of keys) await send({ method: 'PUT', path: `/v1/kv/${key}` }, key);
  for (const key of keys) expect(await send({ path: `/v1/kv/${key}?raw` })).toBe(key);
  expect(await send({ path: 'http://localhost/v1/kv/a//b?raw' })).toBe('a//b');
});

test('ignores the headers of `curl --http2`', async () => {
  const send = await startNode();
  const headers = { Connection: 'Upgrade, HTTP2-Settings', Upgrade: 'h2c', 'HTTP2-Settings': '' };
  expect(await send({ method: 'PUT', path: '/v1/kv/a', headers }, 'x')).toBe('true');
  expect(await send({ path: '/v1/kv/a?raw', headers })).toBe('x');
  expect(await send({ path: '/healthz', headers })).toBe('ok\n');
});
