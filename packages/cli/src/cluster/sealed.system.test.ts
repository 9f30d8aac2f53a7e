/** Tests that the commands of a sealed cluster report its true state. */

import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { expect, test } from 'vitest';
import { startWorkspace } from '../../testing/cluster-workspace.ts';
import { openTerminal } from '../../testing/terminal.ts';

async function startSealedWorkspace() {
  const workspace = await startWorkspace();
  const { basePort, bin, env, folder } = workspace;
  const up = (nodes: number) => ['up', `${nodes}`, '--sealed', '--lineup=reference', `--base-port=${basePort}`];
  const upSealed = async (nodes: number): Promise<string[]> =>
    JSON.parse((await workspace.cluster(...up(nodes), '--json')).stdout).unsealKeys;
  const run = (args: string[], input = '', flags: string[] = []) =>
    spawnSync(process.execPath, [...flags, bin, 'cluster', ...args], { cwd: folder, env, input, encoding: 'utf8' });
  return { ...workspace, up, upSealed, run };
}

test('single nodes are unsealed, replaced, stopped and added', async () => {
  const { cluster, run, upSealed } = await startSealedWorkspace();
  const input = (await upSealed(2)).join('\r\n\r\n');
  const first = run(['unseal', 'n1'], `${'x'.repeat(2000)}\n${input}`);
  expect(first.stdout).toMatch(/^This text is too long.*n1 is open\. Still sealed: n2\./s);
  expect(first.status).toBe(0);
  expect(run(['unseal'], input).stdout).toContain('The cluster is open.');

  expect((await cluster('replace', 'n2')).stdout).toContain('n2 started empty and is sealed');
  expect(await cluster('add')).toMatchObject({ code: 2, stderr: expect.stringContaining('n2 is still sealed') });
  await cluster('stop', 'n2');
  expect(run(['unseal', 'n2'], input)).toMatchObject({
    status: 2,
    stdout: '',
    stderr: expect.stringContaining('n2 is stopped'),
  });
  expect(run(['unseal'], input).stdout).toMatch(/The cluster is open\..*n2 is stopped/s);
  expect(await cluster('up', '--sealed', '--shares=7')).toMatchObject({
    code: 0,
    stderr: 'Warning: --shares has no effect, because the cluster already exists.\n',
  });
  expect(run(['unseal', 'n2'], input).stdout).toContain('The cluster is open.');
});

test('keys such as arrows add nothing to a typed share, and an empty line ends the input', {
  tags: ['tmux'],
}, async () => {
  const { folder, upSealed } = await startSealedWorkspace();
  const [share = ''] = await upSealed(1);
  const terminal = openTerminal(['cluster', 'unseal'], { columns: 200, rows: 24 }, folder);
  await expect.poll(terminal.window, { timeout: 60_000 }).toContain('Share 1 of 3');
  const ignored = ['Left', 'Up', 'C-Right', 'Home', 'DC', 'F1', 'F5', '\x1bOD'];
  for (const key of [share.slice(0, 9), ...ignored, 'x', 'BSpace', share.slice(9), 'Enter']) terminal.press(key);
  await expect.poll(terminal.window, { timeout: 60_000 }).toMatch(/Share \d of 3.*Share \d of 3/s);
  expect(terminal.window()).toContain('Share 2 of 3');
  expect(terminal.window().match(/•/g)).toHaveLength(share.length);
  terminal.press('Enter');
  await expect.poll(terminal.hasEnded, { timeout: 60_000 }).toBe(true);
});

test('all pasted shares count, and the terminal shows none of them', { tags: ['tmux'] }, async () => {
  const { folder, upSealed } = await startSealedWorkspace();
  const shares = await upSealed(1);
  const terminal = openTerminal(['cluster', 'unseal'], { columns: 80, rows: 24 }, folder);
  await expect.poll(terminal.window, { timeout: 60_000 }).toContain('Share 1 of 3');
  terminal.press(`${shares.join('\r\n')}\r\n`);
  await expect.poll(terminal.hasEnded, { timeout: 60_000 }).toBe(true);
  const screen = terminal.scrollback() + terminal.window();
  expect(screen).toContain('The cluster is open.');
  for (const share of shares) expect(screen).not.toContain(share);
});

test('if `up --sealed` is killed before it shows the shares, the commands advise `down`', async () => {
  const { cluster, home, nodes, run, up } = await startSealedWorkspace();
  const killAtShares = `process.stdout.write = (text) => text.includes('Unseal Key') && process.kill(process.pid, 'SIGKILL')`;
  run(up(1), '', [`--import=data:text/javascript,${killAtShares}`]);
  for (const args of [['up'], ['unseal'], ['start', 'n1']])
    expect(run(args).stderr).toMatch(/was interrupted before it showed the keys.*cluster down/);
  expect((await cluster('down', '--yes')).code).toBe(0);
  expect([existsSync(home), nodes()]).toEqual([false, []]);
});
