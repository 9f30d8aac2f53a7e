/** Tests the routes of `--protocol` over HTTP. The nodes are mocks, and each test chooses their replies. */
// @module-tag isolated

import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { StateSummary } from '@weekend/process';
import { expect, onTestFinished, test, vi } from 'vitest';
import { defaultHoldTimeout, replyTimeout } from './limits.ts';
import { deploy, openGateway } from './own-protocol.ts';
import type { Message } from './own-raft/request.ts';

type Replies = (to: string, message: Message) => object[];

const withView: StateSummary = { summary: [], role: 'non-leader' };

const answer = ({ op, seq }: Message, value: string | null = null): object =>
  op === 'get' ? { kind: 'Value', seq, value } : { kind: 'Done', seq };

/** Starts the gateway of n1. It has no connection to n2. */
async function startNode(replies: Replies, description: StateSummary = withView) {
  const sent: (Message & { to: string })[] = [];
  const node = { description };
  const gateway = openGateway({
    id: 'n1',
    nodes: () => ['n1', 'n2', 'n3', 'n4'].map((id) => [id, { host: '127.0.0.1', port: 1 }]),
    isConnected: (peer) => peer !== 'n2',
    post(client, to, message) {
      sent.push({ ...message, to });
      gateway.deliver(replies(to, message as Message).map((reply) => ({ to: client, text: JSON.stringify(reply) })));
    },
    whyRefusing: () => undefined,
    description: () => node.description,
    onChange: () => () => {},
  });
  const server = createServer((incoming, outgoing) => {
    if (!gateway.onRequest?.(incoming, outgoing)) outgoing.writeHead(404).end('no route');
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());

  const origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  async function call(method: string, path: string, body?: string | Uint8Array<ArrayBuffer>): Promise<string> {
    const response = await fetch(origin + path, { method, body: body ?? null });
    return `${response.status} ${await response.text()}`;
  }
  return { call, sent, node, origin };
}

test('a put follows the hint, and each attempt has the same client and seq', async () => {
  const { call, sent } = await startNode((to, message) => [
    to === 'n4' ? answer(message) : { kind: 'NotLeader', seq: message.seq, hint: 'n4' },
  ]);
  expect(await call('PUT', '/v1/kv/a%20b/c', 'héllo')).toBe('200 true');
  const request = { kind: 'Request', client: sent[0]?.client, seq: 1, op: 'put', key: 'a b/c', value: 'héllo' };
  expect(sent).toEqual(['n1', 'n4'].map((to) => ({ ...request, to })));
});

test.for([undefined, 'n2', 'n9'])('with the hint %s, a request tries each connected node', async (hint) => {
  const { call, sent } = await startNode((to, message) => [
    to === 'n4' ? answer(message) : { kind: 'NotLeader', seq: message.seq, hint },
  ]);
  expect(await call('PUT', '/v1/kv/a', 'x')).toBe('200 true');
  expect(sent.map(({ to }) => to)).toEqual(['n1', 'n3', 'n4']);
});

test('a get distinguishes an empty value from a missing key, and skips the reply to an earlier request', async () => {
  const values: Record<string, string> = { a: 'é', empty: '' };
  const { call } = await startNode((_to, message) => [
    { kind: 'Value', seq: Number(message.seq) - 1, value: 'earlier' },
    answer(message, values[String(message.key)] ?? null),
  ]);
  expect(await call('GET', '/v1/kv/a?raw')).toBe('200 é');
  expect(await call('GET', '/v1/kv/a?consistent')).toContain(`"Value":"${Buffer.from('é').toString('base64')}"`);
  expect(await call('GET', '/v1/kv/empty?raw')).toBe('200 ');
  expect(await call('GET', '/v1/kv/missing?raw')).toBe('404 ');
});

test.for(['a', 'a?raw', 'missing'])('a get of %s has the index that Consul’s clients require', async (path) => {
  const { origin } = await startNode((_to, message) => [answer(message, message.key === 'a' ? 'x' : null)]);
  expect((await fetch(`${origin}/v1/kv/${path}`)).headers.get('X-Consul-Index')).toBe('1');
});

test('a client continues with its next seq, but not after a restart of its node', async () => {
  const start = () => startNode((_to, message) => [answer(message)]);
  const first = await start();
  const restarted = await start();
  for (const { call } of [first, first, restarted]) await call('PUT', '/v1/kv/a', 'x');
  const client = first.sent[0]?.client;
  expect(first.sent).toMatchObject([1, 2].map((seq) => ({ client, seq })));
  expect(restarted.sent[0]?.client).not.toBe(client);
});

test('a put without an answer has an unknown result, and its client is not used again', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
  onTestFinished(() => void vi.useRealTimers());
  const { call, sent } = await startNode((_to, message) => {
    if (message.key !== 'lost') return [answer(message)];
    vi.advanceTimersByTime(replyTimeout);
    return [];
  });
  expect(await call('PUT', '/v1/kv/lost', 'x')).toMatch(/^500 Cannot tell whether the put of "lost" was done/);
  expect(await call('GET', '/v1/kv/lost')).toMatch(/^500 Cannot get "lost"/);
  expect(sent).toHaveLength((2 * defaultHoldTimeout) / replyTimeout);
  const clients = new Set(sent.map(({ client }) => client));
  expect(clients.size).toBe(2);
  await call('PUT', '/v1/kv/a', 'x');
  expect(clients).not.toContain(sent.at(-1)?.client);
});

test.for<[method: string, path: string, response: string, body?: Uint8Array<ArrayBuffer>]>([
  ['DELETE', '/v1/kv/a', '405 Cannot DELETE'],
  ['PUT', '/v1/kv/a?cas=0', '501 Cannot use ?cas'],
  ['PUT', '/v1/kv/a?flags=1', '501 Cannot use ?flags'],
  ['GET', '/v1/kv/a?recurse', '501 Cannot use ?recurse'],
  ['GET', '/v1/kv/?keys', '501 Cannot use ?keys'],
  ['GET', '/v1/kv/a?raw&index=3', '501 Cannot use ?index'],
  ['PUT', '/v1/kv/', '400 Missing key name'],
  ['PUT', '/v1/kv/a', '400 Cannot read the value', Uint8Array.of(0xff)],
])('%s %s gets %s, and reaches no handler', async ([method, path, response, body]) => {
  const { call, sent } = await startNode((_to, message) => [answer(message)]);
  expect(await call(method, path, body)).toContain(response);
  expect(sent).toEqual([]);
});

const put = { kind: 'Request', client: 1, seq: 2, op: 'put', key: 'a', value: 'x' };

test.for([{ op: 'GET' }, { seq: 0 }, { seq: 1.5 }, { client: '1' }, { key: 1 }, { value: undefined }])(
  'only with a View, /message refuses a Request with %o',
  async (change) => {
    const body = JSON.stringify({ ...put, ...change });
    const raft = await startNode(() => [{ kind: 'Done' }]);
    expect(await raft.call('POST', '/message', body)).toMatch(new RegExp(`^400 .*"${Object.keys(change)}"`));
    expect(raft.sent).toEqual([]);
    const other = await startNode(() => [{ kind: 'Done' }], { summary: [] });
    expect(await other.call('POST', '/message', body)).toBe('200 {"kind":"Done"}');
  },
);

test('/message skips a reply with another seq only for a Request to a node with a View', async () => {
  const replies: Replies = () => [1, 2].map((seq) => ({ kind: 'Done', seq }));
  const raft = await startNode(replies);
  const other = await startNode(replies, { summary: [] });
  expect(await raft.call('POST', '/message', JSON.stringify(put))).toContain('"seq":2');
  expect(await raft.call('POST', '/message', '{"kind":"Other","seq":2}')).toContain('"seq":1');
  expect(await other.call('POST', '/message', JSON.stringify(put))).toContain('"seq":1');
});

test('a Raft serves keys before its start and after an error of `inspect`, but another protocol never does', async () => {
  const deployWith = (inspect: string): Promise<unknown> =>
    deploy({
      protocol: `data:text/javascript,export const own = { start() {}, onMessage() {}, onTimer() {}, ${inspect} }`,
    });
  const read = async (...descriptions: StateSummary[]): Promise<string | undefined> => {
    const { call, node } = await startNode((_to, message) => [answer(message, 'x')]);
    let response: string | undefined;
    for (node.description of descriptions) response = await call('GET', '/v1/kv/a?raw');
    return response;
  };
  await deployWith('inspect() {}');
  expect([await read({}), await read(withView, { summary: [] })]).toEqual(['200 x', '200 x']);
  expect(await read({}, { summary: [] })).toBe('404 no route');
  await deployWith('');
  expect(await read({})).toBe('404 no route');
});
