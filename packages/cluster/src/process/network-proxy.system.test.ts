/** Tests the proxy between nodes, with echo servers in place of the nodes. */
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import type { NodeConfig } from '../config/cluster-config.ts';
import { createNetworkProxy, type NetworkProxy } from './network-proxy.ts';

/** Starts a server that sends back all data, and returns its port. */
async function startEchoServer(): Promise<number> {
  const sockets: Socket[] = [];
  const server = createServer((socket) => sockets.push(socket.on('error', () => {}).pipe(socket)));
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => {
    server.close();
    for (const socket of sockets) socket.destroy();
  });
  return (server.address() as AddressInfo).port;
}

async function startProxy(): Promise<{ proxy: NetworkProxy; dial(from: string, to: string): Socket }> {
  const nodes: NodeConfig[] = [];
  for (const id of ['n1', 'n2', 'n3']) nodes.push({ id, http: 0, raft: await startEchoServer() });
  const proxy = createNetworkProxy({ name: 'wires', runtime: 'process', nodes, lineup: {}, key: '' });
  await proxy.open();
  onTestFinished(() => proxy.close());
  return {
    proxy,
    dial(from, to) {
      const [host = '', port] = proxy.addressOf(from, to).split(':');
      const socket = connect(Number(port), host)
        .setEncoding('utf8')
        .on('error', () => {});
      onTestFinished(() => void socket.destroy());
      return socket;
    },
  };
}

async function sendAndReceive(socket: Socket, text: string): Promise<string> {
  socket.write(text);
  const [received] = await once(socket, 'data');
  return received;
}

test('each node reaches every other node through its own port', async () => {
  const { proxy, dial } = await startProxy();
  const pairs = ['n1', 'n2', 'n3'].flatMap((from) => ['n1', 'n2', 'n3'].map((to) => [from, to] as const));
  const between = pairs.filter(([from, to]) => from !== to);
  expect(new Set(between.map(([from, to]) => proxy.addressOf(from, to))).size).toBe(6);
  for (const [from, to] of between) expect(await sendAndReceive(dial(from, to), 'hello')).toBe('hello');
});

test('a partition delays messages between groups without closing connections, and delivers them after healing', async () => {
  const { proxy, dial } = await startProxy();
  const [across, within] = [dial('n1', 'n2'), dial('n2', 'n3')];
  expect(await sendAndReceive(across, 'before')).toBe('before');
  proxy.cut([['n1']]);
  const lateConnection = dial('n3', 'n1');
  let received = '';
  for (const socket of [across, lateConnection]) socket.on('data', (text) => (received += text));
  across.write('under way');
  lateConnection.write(' and new');
  for (let i = 0; i < 20; i++) expect(await sendAndReceive(within, 'still here')).toBe('still here');
  expect({ heard: received, closed: across.closed || lateConnection.closed }).toEqual({ heard: '', closed: false });
  proxy.cut([]);
  while (received.length < 'under way and new'.length)
    await Promise.race([once(across, 'data'), once(lateConnection, 'data')]);
  expect(received).toContain('under way');
  expect(received).toContain(' and new');
});

test('when one end of a connection closes, the other end closes too', async () => {
  const { proxy, dial } = await startProxy();
  const socket = dial('n1', 'n2');
  await sendAndReceive(socket, 'hello');
  proxy.close();
  await once(socket, 'close');
});
