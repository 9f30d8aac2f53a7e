/** Tests that the number of event streams and the unread data of each one are limited. */
import type { ServerResponse } from 'node:http';
import { PassThrough } from 'node:stream';
import { text } from 'node:stream/consumers';
import { expect, onTestFinished, test } from 'vitest';
import { NodeEvents } from '../node-events.ts';
import { EventStreams } from './event-streams.ts';

/** A response whose body the test can read. */
class TestResponse extends PassThrough {
  readonly req = { method: 'GET' };
  status = 0;

  writeHead(status: number): this {
    this.status = status;
    return this;
  }
}

function createStreams() {
  const nodeEvents = new NodeEvents();
  const streams = new EventStreams(() => ({ count: 0 }), nodeEvents);
  onTestFinished(() => streams.close());
  const change = (count: number) => nodeEvents.tell({ kind: 'changed', before: {}, after: { count } });
  function open(): TestResponse {
    const response = new TestResponse();
    streams.open(response as unknown as ServerResponse);
    return response;
  }
  return { streams, nodeEvents, change, open };
}

test('a stream sends the current state, then each change, until the node closes', async () => {
  const { streams, change, open } = createStreams();
  const response = open();
  change(1);
  change(2);
  streams.close();
  expect(await text(response)).toBe([0, 1, 2].map((count) => `event: state\ndata: {"count":${count}}\n\n`).join(''));
});

test('a stream contains only changes of the state', async () => {
  const { streams, nodeEvents, open } = createStreams();
  const response = open();
  nodeEvents.tell({ kind: 'refused', remote: '127.0.0.1:1', reason: 'wrong-key', claims: null });
  streams.close();
  expect(await text(response)).not.toContain('127.0.0.1');
});

test('a stream that is not read is closed before it uses much memory, and does not delay the others', () => {
  const { change, open } = createStreams();
  const [slow, quick] = [open(), open()];
  let [mostUnread, last] = [0, ''];
  for (let count = 1; count <= 10_000; count++) {
    change(count);
    mostUnread = Math.max(mostUnread, slow.writableLength);
    while (quick.readableLength > 0) last = String(quick.read());
  }
  expect(slow.destroyed).toBe(true);
  expect(mostUnread).toBeLessThanOrEqual(64 * 1024);
  expect(last).toContain('{"count":10000}');
});

test('the number of streams is limited, and a closed one makes room', () => {
  const { open } = createStreams();
  const responses = Array.from({ length: 64 }, open);
  expect(open().status).toBe(503);
  responses[0]?.emit('close');
  expect(open().status).toBe(200);
});
