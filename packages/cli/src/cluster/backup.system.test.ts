/** Tests backups, restores and changes of members with the real commands. */
import { cpSync, existsSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { startWorkspace } from '../../testing/cluster-workspace.ts';

const lineup = '--lineup=election=reference,log-replication=reference,kv-store=reference,secret-sharing=reference';

const ask = async (port: number, path: string, body?: string): Promise<string> =>
  (await fetch(`http://127.0.0.1:${port}/v1/${path}`, body === undefined ? {} : { method: 'PUT', body })).text();

test('the keys survive an old copy of a disk, a restore, and a replacement in a sealed cluster', async () => {
  const { basePort, cluster, folder, home } = await startWorkspace();
  async function succeed(...args: string[]): Promise<string> {
    const { code, stdout, stderr } = await cluster(...args);
    expect(code, stdout + stderr).toBe(0);
    return stdout;
  }
  const options = [lineup, `--base-port=${basePort}`];
  await succeed('up', '1', ...options);
  expect(await succeed('add')).toContain(`127.0.0.1:${basePort + 2}`);
  await ask(basePort, 'kv/plain?flags=7', '値');
  for (const behavior of ['release', 'delete']) {
    const session = JSON.parse(await ask(basePort, 'session/create', `{"Behavior":"${behavior}"}`)).ID;
    expect(await ask(basePort, `kv/${behavior}?acquire=${session}`, 'locked')).toBe('true');
  }
  const [, plain, { Session: _, ...released }] = JSON.parse(await ask(basePort, 'kv/?recurse'));
  await succeed('backup', 'live');
  writeFileSync(join(folder, 'cut'), readFileSync(join(folder, 'live')).subarray(0, 60));
  expect((await cluster('up', '--restore=cut')).stderr).toMatch(
    /cut is damaged or incomplete. Use another backup.\s*$/,
  );
  expect((await cluster('up', '--restore=live')).stderr).toContain('cluster down');
  expect((await cluster('restore', 'live')).stderr).toMatch(/no compose file .* cluster up --restore live/s);
  expect((await cluster('restore', 'live', '--compose=.')).stderr).not.toContain('no compose file');

  const [data, copy] = [join(home, 'n2', 'data'), join(folder, 'copy')];
  await succeed('kill', 'n2');
  cpSync(data, copy, { recursive: true });
  const listFiles = () => readdirSync(data).map((name) => [name, statSync(join(data, name)).mtimeMs]);
  const files = listFiles();
  expect(await succeed('backup', 'survivor', '--from-folder=n2')).toMatch(/\(last term: [1-9].*\(keys: 2,/s);
  expect(listFiles()).toEqual(files);
  await succeed('start', 'n2');
  await succeed('kill', 'n2');
  rmSync(data, { recursive: true });
  cpSync(copy, data, { recursive: true });
  expect((await cluster('start', 'n2')).stderr).toContain('cluster replace n2');
  expect(await cluster('status')).toMatchObject({
    code: 1,
    stdout: expect.stringMatching(/Nothing commits.*\nn2 has lost data/),
  });
  await succeed('down', '--yes');

  writeFileSync(join(folder, 'damaged'), readFileSync(join(folder, 'live'), 'utf8').replace('plain', 'plaim'));
  expect((await cluster('up', '2', '--restore=damaged', ...options)).stderr).toContain('is damaged');
  expect(existsSync(home)).toBe(false);
  const { unsealKeys } = JSON.parse(await succeed('up', '2', '--restore=live', '--sealed', '--json', ...options));
  async function unseal(port: number): Promise<void> {
    const request = { method: 'POST', headers: { 'Content-Type': 'application/json' } };
    for (const share of unsealKeys.slice(0, 3))
      await fetch(`http://127.0.0.1:${port}/unseal`, { ...request, body: JSON.stringify({ share }) });
  }
  await Promise.all([basePort, basePort + 1].map(unseal));
  expect(await succeed('replace', 'n2')).toContain('cluster unseal n2');
  await unseal(basePort + 1);
  const readStatus = async () => (await fetch(`http://127.0.0.1:${basePort}/status`)).json();
  await expect.poll(readStatus, { timeout: 60_000 }).toMatchObject({ state: { voters: 'n1,n2' } });
  await succeed('remove', 'n1');
  expect(JSON.parse(await ask(basePort + 1, 'kv/?recurse&consistent'))).toEqual([plain, released]);
  await succeed('kill', 'n2');
  rmSync(data, { recursive: true });
  expect((await cluster('start', 'n2')).stderr).toContain('its data is missing');
});
