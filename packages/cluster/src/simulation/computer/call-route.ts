/** Sends an HTTP request to a simulated node. */
import { EventEmitter } from 'node:events';
import type { IncomingMessage, ServerResponse } from 'node:http';
import type { Gateway } from '@weekend/process';
import type { Shape } from '@weekend/protocol';
import type { HttpResult } from '../run-context.ts';
import { encodingSpeed } from './simulated-network.ts';
import type { VirtualTime } from './virtual-time.ts';

/** The bytes of an encoded response that a node sends in one millisecond. */
const sendingSpeed = 1_000_000;

/** Calls a route with those parts of Node's request and response objects that the API uses. */
export function callRoute(
  gateway: Gateway<Shape>,
  time: VirtualTime,
  method: string,
  url: string,
  body: string,
): Promise<HttpResult> {
  return new Promise((resolve) => {
    let head: Omit<HttpResult, 'text'> = { status: 404 };
    const parts: Buffer[] = [];
    const incoming = Object.assign(new EventEmitter(), { method, url, headers: {} });
    const outgoing = Object.assign(new EventEmitter(), {
      writableLength: 0,
      writeHead(status: number, headers: Record<string, string>): void {
        head = { status, headers };
      },
      write(slice: Buffer, done: () => void): void {
        time.spend(slice.length / sendingSpeed);
        parts.push(slice);
        done();
      },
      end(content: string | Buffer = ''): void {
        time.spend(content.length / (typeof content === 'string' ? encodingSpeed : sendingSpeed));
        parts.push(typeof content === 'string' ? Buffer.from(content) : content);
        resolve({
          ...head,
          // Decodes on demand, because the checks read only some of the large responses.
          get text(): string {
            return Buffer.concat(parts).toString(url.includes('&raw') ? 'latin1' : 'utf8');
          },
        });
        outgoing.emit('close');
      },
    });
    if (!gateway.onRequest?.(incoming as IncomingMessage, outgoing as unknown as ServerResponse)) outgoing.end('');
    incoming.emit('data', Buffer.from(body, url.startsWith('/v1/kv') ? 'latin1' : 'utf8'));
    incoming.emit('end');
  });
}
