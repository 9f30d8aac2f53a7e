/** Tests when a node with `--join` asks to be added. */
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { RunningNode } from '@weekend/process';
import { expect, onTestFinished, test } from 'vitest';
import { prepareJoin } from './join.ts';

/** Prepares a node that hears the leader and has entries, but is not a member. The seed replies to its requests with these codes. */
async function setUp(...codes: number[]) {
  const data = mkdtempSync(join(tmpdir(), 'weekend-join-'));
  let requests = 0;
  const seed = createServer(({ method }, response) => {
    if (method === 'PUT') response.writeHead(codes[requests++] ?? 200).end('the reply');
    else response.end(JSON.stringify({ Servers: [{ ID: 'n1', Address: '127.0.0.1:1', Voter: true }] }));
  });
  await once(seed.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => {
    seed.close();
    rmSync(data, { recursive: true });
  });
  const at = { host: '127.0.0.1', port: (seed.address() as AddressInfo).port };
  const status = () => ({ state: { member: 'none', leader: 'n1', lastIndex: 7 }, peers: { n1: { connected: true } } });
  const prepare = () => prepareJoin(at, { id: 'n2', data, advertised: undefined });
  /** Returns the number of all requests so far. */
  async function start() {
    const task = await prepare();
    await task.run({ id: 'n2', listen: at, status } as unknown as RunningNode);
    return requests;
  }
  return { data, prepare, start };
}

test('a node with the name of a removed one asks until it is added, and not again after a restart', async () => {
  const { start } = await setUp(500, 200);
  expect([await start(), await start()]).toEqual([2, 2]);
});

test('a node that stopped before it was added asks again', async () => {
  const { start } = await setUp(409, 200);
  await expect(start()).rejects.toThrow('the reply');
  expect(await start()).toBe(2);
});

test('a node joins although its first start has failed after it created the database', async () => {
  const { data, prepare, start } = await setUp();
  await prepare();
  writeFileSync(join(data, 'CURRENT'), '');
  expect(await start()).toBe(1);
});

test('a removed node with the file JOIN of release 0.5.0 stays removed', async () => {
  const { data, start } = await setUp();
  writeFileSync(join(data, 'JOIN'), '{"peers":{"n1":{"host":"127.0.0.1","port":1}},"voters":["n1"]}');
  expect(await start()).toBe(0);
});
