/** Tests how the relay adds the texts of a node's entries. The node is a mock. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import type { NodeState } from '../http-types.ts';
import { Relay } from './relay.ts';

const entryTexts = [{ index: 100, term: 1, text: 'x=A' }];

test.each([
  ['a node', JSON.stringify(entryTexts), entryTexts],
  ['a node without the route', 'There is no such page.', []],
])('100 quick writes to %s cause two requests for its entries', async (_name, body, expected) => {
  let requests = 0;
  const events = Array.from({ length: 100 }, (_, i) => `event: state\ndata: {"lastIndex":${i + 1}}\n\n`);
  const node = createServer(({ url }, response) => {
    if (url === '/events') return void response.write(events.join(''));
    requests++;
    response.end(body);
  });
  await once(node.listen(0, '127.0.0.1'), 'listening');
  const states: NodeState[] = [];
  const { promise, resolve } = Promise.withResolvers<void>();
  const relay = new Relay((_id, state) => states.push(state) === events.length + 2 && resolve());
  onTestFinished(() => {
    relay.close();
    node.close();
  });
  relay.follow([{ id: 'n1', url: `http://127.0.0.1:${(node.address() as AddressInfo).port}` }]);
  await promise;
  expect([requests, states.at(-1)]).toEqual([2, { lastIndex: 100, entryTexts: expected }]);
});
