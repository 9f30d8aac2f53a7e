import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { EventHub } from './event-hub.ts';
import { readEvents } from './read-events.ts';

test('reads the events of a hub, however the network splits their bytes', async () => {
  const data = fc.oneof(fc.string({ unit: 'binary' }), fc.constantFrom('\n\n', '\u2028', 'event: a\ndata: b'));
  const events = fc.array(fc.tuple(fc.constantFrom('code', 'grade'), data));
  const property = fc.asyncProperty(events, fc.integer({ min: 1, max: 50 }), async (sent, size) => {
    const hub = new EventHub();
    const response = hub.open();
    for (const [name, data] of sent) hub.tell(name, data);
    hub.close();
    const bytes = new Uint8Array(await response.arrayBuffer());
    const body = new ReadableStream({
      start(stream) {
        for (let at = 0; at < bytes.length; at += size) stream.enqueue(bytes.slice(at, at + size));
        stream.close();
      },
    });
    const received: unknown[] = [];
    for await (const { name, data } of readEvents(new Response(body))) received.push([name, JSON.parse(data)]);
    expect(received).toEqual(sent);
  });
  await fc.assert(property, { seed: 1 });
});
