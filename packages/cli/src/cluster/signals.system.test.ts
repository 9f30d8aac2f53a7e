/** Tests what the commands report about a cluster, in an environment with a proxy. */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { rmSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { prepareFolders } from '@weekend/process/prepared-folder';
import { expect, onTestFinished, test } from 'vitest';
import { startWorkspace } from '../../testing/cluster-workspace.ts';

const lineup = '--lineup=election=reference,log-replication=reference,kv-store=reference';

test('the commands use no proxy, follow changes line by line, and report two clusters', async () => {
  let proxied = 0;
  const proxy = createServer((socket) => {
    proxied++;
    socket.destroy();
  }).listen(0, '127.0.0.1');
  onTestFinished(() => void proxy.close());
  await once(proxy, 'listening');
  const url = `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`;
  const variables = { NODE_USE_ENV_PROXY: '1', http_proxy: url, no_proxy: 'example.invalid' };
  const { basePort, bin, cluster, env, folder, home, weekend } = await startWorkspace(variables);
  async function succeed(...args: string[]): Promise<void> {
    const { code, stdout, stderr } = await cluster(...args);
    expect(code, stdout + stderr).toBe(0);
  }
  await succeed('up', '2', lineup, `--base-port=${basePort}`);
  await succeed('add');
  await succeed('backup', 'keys.backup');
  expect(proxied).toBe(0);

  const follower = spawn(process.execPath, [bin, 'cluster', 'status', '-f', '--plain'], { cwd: folder, env });
  onTestFinished(() => void follower.kill());
  const lines = createInterface(follower.stdout)[Symbol.asyncIterator]();
  async function readUntil(start: string): Promise<void> {
    const { value, done } = await lines.next();
    expect([done, value]).toEqual([false, expect.not.stringContaining('\x1b')]);
    if (!value?.startsWith(start)) await readUntil(start);
  }
  await readUntil('n3: ');
  await succeed('stop', 'n3');
  await readUntil('n3: stopped');

  const data = join(home, 'n3', 'data');
  rmSync(data, { recursive: true });
  await prepareFolders(['n3'], ['n3'], () => data);
  await succeed('start', 'n3');
  await readUntil('Two clusters');
  const message = 'Two clusters use one set of addresses: (n1, n2) (n3).';
  expect(await cluster('status')).toMatchObject({ code: 1, stdout: expect.stringContaining(message) });
  const { healthy, checks } = JSON.parse((await weekend('doctor', '--json')).stdout);
  expect(healthy).toBe(false);
  expect(checks).toContainEqual(expect.objectContaining({ name: 'cluster', is: expect.stringContaining(message) }));
  expect((await cluster('backup', 'keys.backup')).stderr).toContain('two clusters: (n1, n2) (n3)');

  await succeed('stop', 'n3');
  await succeed('replace', 'n3');
  await readUntil('n3: follower');
});
