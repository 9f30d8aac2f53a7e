/** Tests requests that `fetch` cannot send: unclean paths, an offer to upgrade to HTTP/2, and a half-closed connection. */
import { once } from 'node:events';
import { type RequestOptions, request } from 'node:http';
import { connect } from 'node:net';
import { text } from 'node:stream/consumers';
import { expect, test } from 'vitest';
import { startTestCluster } from '../testing/cluster.ts';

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

test('a client that closes its side after the request gets its response, and no query waits for it', async () => {
  const cluster = await startTestCluster({ size: 1 });
  const { port } = new URL(`http://${cluster.at(await cluster.leader())}`);
  const send = (...requests: string[]): Promise<string> =>
    text(
      connect(Number(port), '127.0.0.1').end(requests.map((line) => `${line} HTTP/1.1\r\nHost: n1\r\n\r\n`).join('')),
    );
  expect(await send('PUT /v1/kv/a')).toMatch(/true$/);
  const reads = ['/v1/kv/a', '/v1/kv/?recurse', '/v1/kv/a?index=999999&wait=10m', '/v1/operator/backup', '/events'];
  for (const path of reads) expect(await send(`GET ${path}`)).toMatch(/^HTTP\/1.1 200 .*"(Key|key|role)"/s);
  expect((await send('PUT /v1/kv/b', 'GET /v1/kv/b?index=999999&wait=10m')).match(/200 OK/g)).toHaveLength(2);
});
