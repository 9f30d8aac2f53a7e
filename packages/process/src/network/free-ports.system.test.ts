import { once } from 'node:events';
import { type AddressInfo, createServer, Server } from 'node:net';
import { expect, onTestFinished, test, vi } from 'vitest';
import { checkPort } from './free-ports.ts';

test('on macOS, a port that accepts connections is in use, although a second program could listen on it', async () => {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  onTestFinished(() => {
    vi.restoreAllMocks();
    server.close();
  });
  vi.spyOn(process, 'platform', 'get').mockReturnValue('darwin');
  const { listen } = Server.prototype;
  vi.spyOn(Server.prototype, 'listen').mockImplementation(function (this: Server, _: unknown, onListening: unknown) {
    return Reflect.apply(listen, this, [0, '127.0.0.1', onListening]);
  });
  expect(await checkPort(port)).toBe('EADDRINUSE');
});
