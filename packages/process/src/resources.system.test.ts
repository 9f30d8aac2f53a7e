/** Tests that clients cannot keep a crashed node alive, or take the files that its database needs. */
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { connect, type Socket } from 'node:net';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { main, raft, referenceElection, referenceStages, type Started, start } from '../testing/processes.ts';
import { temporaryFolder } from '../testing/test-nodes.ts';
import { connectionLimits } from './network/connection-limits.ts';
import { freePort } from './network/free-ports.ts';

/** Starts a cluster of one node, which crashes when it applies the key `crash`. `code` runs when the node loads its stages. */
async function startStore(code = '', openFiles?: number): Promise<{ node: Started; port: number }> {
  const [folder, port] = [temporaryFolder(), await freePort()];
  const file = join(folder, 'kv-store.mjs');
  writeFileSync(
    file,
    `import { kvStore as reference } from '${pathToFileURL(referenceStages['kv-store'])}';
    export const kvStore = { ...reference, apply(state, entry, ...rest) {
      if (entry.command.write?.key === 'crash') throw new Error('crash');
      reference.apply(state, entry, ...rest);
    } };
    ${code}`,
  );
  const stages = JSON.stringify({ election: referenceElection, ...referenceStages, 'kv-store': file });
  const addresses = ['--listen=127.0.0.1:0', `--http=127.0.0.1:${port}`];
  const flags = ['--id=n1', `--data=${folder}/n1`, `--protocol=${raft}`, `--stages=${stages}`, '--api=@weekend/api'];
  const node = start([...flags, ...addresses], {}, main, openFiles);
  await node.waitForOutput('role=leader');
  return { node, port };
}

function send(port: number, request: string): Socket {
  const socket = connect(port, '127.0.0.1').on('error', () => {});
  onTestFinished(() => void socket.destroy());
  socket.write(`${request} HTTP/1.1\r\nHost: n1\r\n\r\n`);
  return socket;
}

const keepsTimer = `globalThis.setTimeout = process.getBuiltinModule('timers').setTimeout; setInterval(() => {}, 1000);`;

test.each([
  ['blocking queries wait', ''],
  ['a stage has left a timer', keepsTimer],
])('a crashed node exits while %s', async (_what, code) => {
  const { node, port } = await startStore(code);
  for (const path of ['kv/a?', 'kv/?recurse&stale&', 'session/list?']) send(port, `GET /v1/${path}index=999999`);
  await once(send(port, 'PUT /v1/kv/a'), 'data');
  send(port, 'PUT /v1/kv/crash');
  expect((await node.ended).code).toBe(70);
});

test.skipIf(process.platform === 'win32')(
  'a node with more watchers than files refuses some, and can still write',
  async () => {
    const { port } = await startStore('', 128);
    const writer = send(port, 'PUT /v1/kv/a');
    await once(writer, 'data');
    const watchers = Array.from({ length: 150 }, () => send(port, 'GET /v1/kv/b?index=999999').resume());
    await new Promise((resolve) => watchers.at(-1)?.once('close', resolve));
    // After 16 MB, LevelDB opens a new file.
    for (let i = 0; i < 40; i++) {
      writer.write(`PUT /v1/kv/a HTTP/1.1\r\nHost: n1\r\nContent-Length: 500000\r\n\r\n${'x'.repeat(500_000)}`);
      const response = await new Promise((resolve) =>
        writer.removeAllListeners('close').once('data', resolve).once('close', resolve),
      );
      expect(String(response)).toMatch(/true$/);
    }
  },
);

test.each([
  [128, { http: 64, unauthenticated: 16 }],
  [1_024, { http: 768, unauthenticated: 128 }],
  [Number.POSITIVE_INFINITY, { http: 4_096, unauthenticated: 128 }],
])('a node that can open %d files accepts %o connections', (files, limits) => {
  expect(connectionLimits(files)).toEqual(limits);
});
