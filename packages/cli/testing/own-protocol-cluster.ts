/** The steps that test `cluster up --protocol`, both as processes and in Docker. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect } from 'vitest';
import type { startWorkspace } from './cluster-workspace.ts';

type Workspace = Awaited<ReturnType<typeof startWorkspace>>;

export const protocolFile = 'exercises/own/chain.ts';

/** Passes a value from n1 to n2, which replies to the client. A state may have the names of Raft's fields. */
const chain = `export const chain = {
  start: (me, peers, saved) => ({ me, peers, role: 'leader', value: saved.value ?? null }),
  onMessage(state, from, { kind, value, client = from }, world) {
    if (kind === 'Throw') throw new Error('my mistake');
    if (kind !== 'Put') return;
    console.log('Error: only a printed line');
    state.value = value;
    world.save({ value });
    if (state.me === 'n1') world.send('n2', { kind, value, client });
    else world.send(client, { kind: 'Stored', by: state.me });
  },
  onTimer() {},
};
export default chain;
`;

export function writeProtocol({ folder }: Workspace, text = chain): void {
  mkdirSync(dirname(join(folder, protocolFile)), { recursive: true });
  writeFileSync(join(folder, protocolFile), text);
}

/** Runs a cluster command, checks its exit code, and returns its output with single spaces. */
export async function expectExit({ cluster }: Workspace, expected: number, command: string): Promise<string> {
  const { code, stdout, stderr } = await cluster(...command.split(' '));
  expect(code, stdout + stderr).toBe(expected);
  return (stdout + stderr).replaceAll(/\s+/g, ' ');
}

export async function post(port: number, body: string, headers = {}): Promise<[status: number, text: string]> {
  const response = await fetch(`http://127.0.0.1:${port}/message`, { method: 'POST', body, headers });
  return [response.status, await response.text()];
}

export const readState = async (port: number): Promise<unknown> =>
  (await fetch(`http://127.0.0.1:${port}/state`)).json();

/** Starts two nodes, writes a value, kills and crashes n2, and leaves both nodes running with the value A. */
export async function startAndBreak(workspace: Workspace, runtime: string): Promise<void> {
  const { basePort } = workspace;
  const succeed = (command: string): Promise<string> => expectExit(workspace, 0, command);
  writeProtocol(workspace);
  const started = await succeed(`up 2 --protocol ${protocolFile} --runtime ${runtime} --base-port ${basePort}`);
  expect(started).toContain(`Code in use: ${protocolFile}`);
  // On a busy computer, the reply can take longer than the request waits.
  const put = (): Promise<unknown> => post(basePort, '{"kind":"Put","value":"A"}');
  await expect.poll(put, { timeout: 60_000 }).toEqual([200, '{"kind":"Stored","by":"n2"}']);

  await succeed('kill n2');
  const status = await succeed('status');
  expect(status).toMatch(/n1 \d of 1 role="leader" value="A" n2 stopped Code in use: \S+ $/);
  await succeed('start n2');
  expect(await readState(basePort + 1)).toEqual({ me: 'n2', peers: ['n1'], role: 'leader', value: 'A' });
  expect(await succeed('logs n2')).toContain('n2 print Error: only a printed line');

  await expect(post(basePort + 1, '{"kind":"Throw"}')).rejects.toThrow();
  const crash = /n2 stopped by itself: n2 crashed in onMessage, handling Throw .*my mistake.*chain\.ts:4:/;
  await expect
    .poll(async () => (await workspace.cluster('status')).stdout.replaceAll(/\s+/g, ' '), { timeout: 60_000 })
    .toMatch(crash);
  await succeed('up');
}
