/** Tests the questions and checks that keep a command from deleting keys. */
import { spawnSync } from 'node:child_process';
import { appendFileSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryFolder } from '@weekend/system/testing/temporary-folder';
import { referenceText } from '@weekend/workshop/testing/submissions';
import { expect, test } from 'vitest';
import { startWorkspace } from '../../testing/cluster-workspace.ts';

const options = { timeout: 300_000 };
const asTerminal = 'data:text/javascript,process.stdin.isTTY=process.stdout.isTTY=process.stderr.isTTY=true';

async function startCluster() {
  const workspace = await startWorkspace();
  const { basePort, bin, cluster, env, folder } = workspace;
  const url = `http://127.0.0.1:${basePort}/v1/kv/note`;
  const answer = (input: string, ...args: string[]) =>
    spawnSync(process.execPath, ['--import', asTerminal, bin, 'cluster', ...args], {
      cwd: folder,
      env,
      input,
      encoding: 'utf8',
    });
  expect((await cluster('up', '1', '--lineup=reference', `--base-port=${basePort}`)).code).toBe(0);
  const put = async () => expect(await (await fetch(url, { method: 'PUT', body: 'kept' })).json()).toBe(true);
  return { ...workspace, answer, put, get: async () => (await fetch(`${url}?raw`)).text() };
}

test('`down` asks in a terminal before it deletes keys, also those of stopped nodes', options, async () => {
  const { answer, cluster, put, get, home } = await startCluster();
  await put();
  expect(answer('\n', 'down')).toMatchObject({ status: 1, stderr: expect.stringContaining('cluster stop') });
  expect(await get()).toBe('kept');
  await cluster('stop');
  expect([answer('', 'down').status, existsSync(home)]).toEqual([1, true]);
  expect([answer('y\n', 'down').status, existsSync(home)]).toEqual([0, false]);
});

test('`down` asks in a terminal even if its output is piped', options, async () => {
  const { bin, env, folder, put, get } = await startCluster();
  await put();
  const args = ['--import', 'data:text/javascript,process.stdin.isTTY=true', bin, 'cluster', 'down'];
  const result = spawnSync(process.execPath, args, { cwd: folder, env, input: '', encoding: 'utf8' });
  expect(result).toMatchObject({ status: 1, stderr: expect.stringContaining('[y/N]') });
  expect(await get()).toBe('kept');
});

test('in a script, only `down --yes` deletes keys', options, async () => {
  const { bin, env, folder, home, put, get } = await startCluster();
  const run = (words: string, input: string) =>
    spawnSync('sh', ['-c', `"$0" "$1" cluster ${words}; echo "exit $?"; cat`, process.execPath, bin], {
      cwd: folder,
      env,
      input,
      encoding: 'utf8',
    });
  await put();
  for (const input of ['y\n', ''])
    expect(run('down', input)).toMatchObject({ stdout: `exit 2\n${input}`, stderr: expect.stringContaining('--yes') });
  expect(run('down </dev/null', '')).toMatchObject({ stdout: 'exit 2\n', stderr: expect.stringContaining('--yes') });
  expect(await get()).toBe('kept');
  expect(run('down --yes', 'next line\n').stdout).toMatch(/exit 0\nnext line\n$/);
  expect(existsSync(home)).toBe(false);
});

test('`down` deletes an empty store in a script, whose input stays open', options, async () => {
  const { cluster, home } = await startCluster();
  expect([(await cluster('down')).code, existsSync(home)]).toEqual([0, false]);
});

test('`down` does not ask for an empty store', options, async () => {
  const { answer, home } = await startCluster();
  expect(answer('', 'down')).toMatchObject({ status: 0, stderr: '' });
  expect(existsSync(home)).toBe(false);
});

test('`up` with other options offers to replace a stopped cluster, but only in a terminal', options, async () => {
  const { answer, basePort, cluster, put, get } = await startCluster();
  const sealed = ['up', '1', '--sealed', '--lineup=reference', `--base-port=${basePort}`];
  await put();
  expect(answer('y\n', ...sealed).stderr).toContain('already running');
  await cluster('stop');
  expect((await cluster(...sealed)).stderr).toContain('it has other options');
  expect(answer('\n', ...sealed)).toMatchObject({ status: 2, stderr: expect.stringContaining('[y/N]') });
  expect(answer('y\n', ...sealed, '--shares=1').stderr).toContain('--shares is "1"');
  await cluster('up');
  expect(await get()).toBe('kept');
  await cluster('stop');
  expect(answer('y\n', ...sealed)).toMatchObject({ status: 0, stdout: expect.stringContaining('Unseal Key 1') });
});

test('`up` says that a trusted file has changed before it offers to replace the cluster', options, async () => {
  const { answer, basePort, cluster } = await startCluster();
  const file = join(temporaryFolder(), 'election.ts');
  writeFileSync(file, referenceText);
  const up = ['up', '1', '--trust', `--lineup=reference,election=${file}`, `--base-port=${basePort}`];
  await cluster('down');
  await cluster(...up);
  await cluster('stop');
  appendFileSync(file, "console.log('newer text');");
  expect(answer('n\n', ...up).stderr).toMatch(/election.ts has changed.*\[y\/N]/s);
});

test('`npm start` gives a copied folder its own Compose project without a question', options, async () => {
  const { folder, weekend } = await startWorkspace();
  const original = temporaryFolder();
  const text = `WEEKEND_CLUSTER_KEY=key\nCOMPOSE_PROJECT_NAME=first\n# Folder: ${JSON.stringify(original)}\n`;
  for (const each of [original, folder]) writeFileSync(join(each, '.env'), text);
  expect((await weekend()).stderr).toContain('its own, empty Compose project');
  expect(readFileSync(join(folder, '.env'), 'utf8')).not.toContain('=first');
});
