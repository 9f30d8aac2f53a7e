/**
 * Handles the requests of one HTTP connection one after the other. Node.js starts all pipelined requests at once. A read could
 * then overtake a write, and a client that never reads could make the node create thousands of large responses.
 */
import type { RequestListener } from 'node:http';
import type { Socket } from 'node:net';
import { maxPipelinedRequests } from '../network/limits.ts';

export function handleInOrder(handle: RequestListener): RequestListener {
  const queues = new WeakMap<Socket, { length: number }>();
  return (request, response) => {
    // Node.js assigns the socket to a response when all earlier responses are written.
    if (response.socket) return handle(request, response);
    const { socket } = request;
    const queue = queues.get(socket) ?? { length: 0 };
    queues.set(socket, queue);
    if (++queue.length > maxPipelinedRequests) socket.destroy();
    response.once('socket', () => {
      queue.length--;
      // Lets other connections and the node's timers run first.
      setImmediate(() => {
        if (!socket.destroyed) handle(request, response);
      });
    });
  };
}
