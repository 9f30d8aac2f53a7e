/** Tests that the number of event streams and the unread data of each one are limited. */
import { expect, onTestFinished, test } from 'vitest';
import { NodeEvents } from '../node-events.ts';
import { EventStreams } from './event-streams.ts';

function createStreams() {
  const nodeEvents = new NodeEvents();
  const streams = new EventStreams(() => ({ count: 0 }), nodeEvents);
  onTestFinished(() => streams.close());
  const change = (count: number) => nodeEvents.tell({ kind: 'changed', before: {}, after: { count } });
  return { streams, happenings: nodeEvents, change };
}

const read = (response: Response) => response.text();

test('a stream sends the current state, then each change, until the node closes', async () => {
  const { streams, change } = createStreams();
  const response = streams.open();
  change(1);
  change(2);
  streams.close();
  expect(await read(response)).toBe([0, 1, 2].map((count) => `event: state\ndata: {"count":${count}}\n\n`).join(''));
});

test('a stream contains only changes of the state', async () => {
  const { streams, happenings: nodeEvents } = createStreams();
  const response = streams.open();
  nodeEvents.tell({ kind: 'refused', remote: '127.0.0.1:1', reason: 'wrong-key', claims: null });
  streams.close();
  expect(await read(response)).not.toContain('127.0.0.1');
});

test('a stream that is not read is closed before it uses much memory', async () => {
  const { streams, change } = createStreams();
  const response = streams.open();
  for (let count = 1; count <= 10_000; count++) change(count);
  // `read` ends because the server has closed the stream. The text is the data that was not read yet.
  const text = await read(response);
  expect(text.length).toBeLessThanOrEqual(64 * 1024);
  expect(text).toContain('{"count":1}');
});

test('a slow reader does not delay the others', async () => {
  const { streams, change } = createStreams();
  streams.open();
  const reader = (streams.open().body as ReadableStream<Uint8Array>).getReader();
  for (let count = 1; count <= 10_000; count++) {
    await reader.read();
    change(count);
  }
  expect(new TextDecoder().decode((await reader.read()).value)).toContain('{"count":10000}');
});

test('the number of streams is limited, and a closed one makes room', async () => {
  const { streams } = createStreams();
  const responses = Array.from({ length: 64 }, () => streams.open());
  expect(streams.open().status).toBe(503);
  await responses[0]?.body?.cancel();
  expect(streams.open().status).toBe(200);
});
