/**
 * Creates the HTTP server of a node, also of one that is sealed or has lost its data. It uses no web framework: those load
 * Node's `fetch`, which would need 10 MB in each node.
 */
import type { IncomingMessage, RequestListener, Server, ServerOptions, ServerResponse } from 'node:http';
import { connectionLimits } from '../network/connection-limits.ts';
import { headersTimeout, keepAliveTimeout, requestTimeout } from '../network/limits.ts';
import { handleInOrder } from './pipelining.ts';

// An `import` of this module would load `fetch` too.
const { createServer } = process.getBuiltinModule('node:http');

/** Node.js applies these time limits to unfinished requests and idle connections. */
const timeouts = { headersTimeout, requestTimeout, keepAliveTimeout, connectionsCheckingInterval: 1_000 };

export function createHttpServer(handle: RequestListener, options: ServerOptions = {}): Server {
  const server = createServer({ ...timeouts, ...options }, handleInOrder(handle));
  server.maxConnections = connectionLimits().http;
  // A client such as `nc` closes its side after the request. By default, Node.js would drop the response.
  return Object.assign(server, { httpAllowHalfOpen: true });
}

/**
 * Calls `listener` when the client has closed its side of the connection, or the response has ended. Such a client may still
 * read, but it may also be gone, so nothing should wait for it.
 */
export function onClientDone(response: ServerResponse, listener: () => void): void {
  const { socket } = response;
  if (socket?.readableEnded) queueMicrotask(listener);
  socket?.once('end', listener);
  response.once('close', () => {
    socket?.off('end', listener);
    listener();
  });
}

/** Returns the path of a request, without its query. */
export const pathOf = ({ url = '' }: IncomingMessage): string =>
  URL.parse(url.startsWith('/') ? `http://node${url}` : url)?.pathname ?? url;

export function sendText(
  response: ServerResponse,
  status: number,
  text: string,
  type = 'text/plain; charset=UTF-8',
): void {
  response.writeHead(status, { 'Content-Type': type, 'Content-Length': Buffer.byteLength(text) }).end(text);
}

export const sendJson = (response: ServerResponse, status: number, value: unknown): void =>
  sendText(response, status, JSON.stringify(value), 'application/json');
