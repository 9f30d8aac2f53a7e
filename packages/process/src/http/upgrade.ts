/** Decides which requests leave HTTP, for a node and for the class's board. */
import type { IncomingMessage, Server } from 'node:http';
import { Socket } from 'node:net';

/** `curl --http2` and Java's client offer an upgrade to HTTP/2, and continue with HTTP/1.1 if the server ignores it. */
export const shouldUpgrade = ({ headers }: IncomingMessage): boolean => headers.upgrade !== 'h2c';

export function onUpgrade(
  server: Server,
  listener: (request: IncomingMessage, socket: Socket, head: Buffer) => void,
): void {
  server.on('upgrade', (request, stream, head) => {
    stream.on('error', () => {});
    // Until the body of a request has arrived, Node.js passes a stream that is no Socket. Our clients send no body.
    if (stream instanceof Socket) listener(request, stream, head);
    else stream.destroy();
  });
}
