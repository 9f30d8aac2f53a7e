/** Tests how a connection divides requests into frames. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Request } from '@weekend/raft';
import { expect, onTestFinished, test } from 'vitest';
import { Connection } from './connection.ts';
import { FrameReader, frameOf } from './frames.ts';
import { clientFrameLimit, upgradeName } from './protocol.ts';

test('requests share a frame, unless it could exceed the limit of a node', async () => {
  const server = createServer().listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  // In a frame, these characters need two, two and six bytes.
  const values = ['\xff', '\xff', '\0'].map((character) => character.repeat(500_000));
  const connection = new Connection({
    node: `127.0.0.1:${(server.address() as AddressInfo).port}`,
    onLeaderInfo() {
      for (const value of values) connection.send({ value } as unknown as Request, undefined);
      connection.close();
    },
    onReply() {},
    onRefused() {},
    onLost() {},
  });
  const [, socket] = await once(server, 'upgrade');
  socket.write(`HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: ${upgradeName}\r\n\r\n`);
  socket.write(frameOf(JSON.stringify({ kind: 'news', node: 'n1', leader: 'n1', term: 1 })));
  const frames = [...new FrameReader(clientFrameLimit).frames(Buffer.concat(await socket.toArray()))].map(String);
  expect(frames.map((frame) => JSON.parse(frame).requests.length)).toEqual([2, 1]);
});
