/** Tests the choice of a port, and the error if it is in use. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { networkInterfaces } from 'node:os';
import { expect, onTestFinished, test } from 'vitest';
import { listenOnLoopback, PortTaken } from './listen.ts';

const pair = () => {
  const servers = [createServer(), createServer()] as const;
  onTestFinished(() => {
    for (const server of servers) server.close();
  });
  return servers;
};

test('finds a free port and uses it for both loopback addresses', async () => {
  const servers = pair();
  const port = await listenOnLoopback(servers, 0);
  const hasIpv6 = Object.values(networkInterfaces()).some((each) => each?.some(({ address }) => address === '::1'));
  expect(servers.map((server) => server.address())).toMatchObject([
    { address: '127.0.0.1', port },
    hasIpv6 ? { address: '::1', port } : null,
  ]);
});

test('refuses a port that is in use on either address', async () => {
  for (const host of ['127.0.0.1', '::1']) {
    const other = createServer().listen({ port: 0, host });
    const isThere = await once(other, 'listening').then(
      () => true,
      () => false,
    );
    if (!isThere) continue;
    onTestFinished(() => void other.close());
    const { port } = other.address() as AddressInfo;
    await expect(listenOnLoopback(pair(), port)).rejects.toThrow(PortTaken);
  }
});
