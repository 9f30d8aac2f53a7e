/** Tests our gRPC client against Node's HTTP/2 server, which implements the full protocol. */
import { once } from 'node:events';
import { createServer, type ServerHttp2Stream } from 'node:http2';
import type { AddressInfo } from 'node:net';
import { buffer } from 'node:stream/consumers';
import { expect, onTestFinished, test } from 'vitest';
import { GrpcConnection, lengthPrefixed } from './grpc.ts';

/** Starts a server that returns each request as its response, and refuses requests to /refuse. */
async function startEchoServer(): Promise<GrpcConnection> {
  const server = createServer();
  server.on('stream', async (stream: ServerHttp2Stream, headers) => {
    const sent = await buffer(stream);
    const isGrpc = headers['content-type'] === 'application/grpc' && headers.te === 'trailers';
    if (headers[':path'] === '/refuse' || !isGrpc) {
      stream.respond({ ':status': 200, 'grpc-status': '9' }, { endStream: true });
      return;
    }
    stream.respond({ ':status': 200, 'content-type': 'application/grpc' }, { waitForTrailers: true });
    stream.on('wantTrailers', () => stream.sendTrailers({ 'grpc-status': '0' }));
    stream.end(sent);
  });
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  const connection = await GrpcConnection.open('127.0.0.1', (server.address() as AddressInfo).port);
  onTestFinished(() => {
    connection.close();
    server.close();
  });
  return connection;
}

test('returns the response of a call', async () => {
  const connection = await startEchoServer();
  expect(String(await connection.call('/echo', Buffer.from('hello')))).toBe('hello');
});

test('returns the right response to each parallel call, also beyond the initial flow-control window', async () => {
  const connection = await startEchoServer();
  const texts = Array.from({ length: 500 }, (_, i) => `${i}-`.padEnd(1000, 'x'));
  const answers = await Promise.all(texts.map((text) => connection.call('/echo', Buffer.from(text))));
  expect(answers.map(String)).toEqual(texts);
});

test('a refused call fails, and the next call succeeds', async () => {
  const connection = await startEchoServer();
  await expect(connection.call('/refuse', Buffer.from('hello'))).rejects.toThrow('rejected the request');
  expect(String(await connection.call('/echo', Buffer.from('again')))).toBe('again');
});

test('pending and later calls fail when the connection is lost', async () => {
  const connection = await startEchoServer();
  const waiting = connection.call('/echo', Buffer.from('hello'));
  connection.close();
  await expect(waiting).rejects.toThrow('lost');
  await expect(connection.call('/echo', Buffer.from('late'))).rejects.toThrow('lost');
});

test('writes the length of a message before it, most significant byte first', () => {
  expect([...lengthPrefixed(Buffer.from('ab'))]).toEqual([0, 0, 0, 0, 2, 97, 98]);
});
