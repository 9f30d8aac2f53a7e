/**
 * Starts Serf agents, and members that run the code of the gossip stages, for tests. Each process is stopped when its test ends.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { join } from 'node:path';
import { freePort } from '@weekend/process/free-ports';
import { LineLog, SerfAgent } from '@weekend/serf';
import { root } from '@weekend/system/paths';
import { onTestFinished } from 'vitest';

export interface HostPort {
  host: string;
  port: number;
}

export interface StudentMember {
  child: ChildProcess;
  log: LineLog;
  listen: HostPort;
}

export const freeAddress = async (): Promise<HostPort> => ({ host: '127.0.0.1', port: await freePort() });

export async function startAgent(
  name: string,
  options: Pick<Parameters<typeof SerfAgent.start>[0], 'seed' | 'key'> = {},
): Promise<SerfAgent> {
  const agent = await SerfAgent.start({ name, listen: await freeAddress(), rpc: await freeAddress(), ...options });
  onTestFinished(() => agent.kill());
  return agent;
}

/** Runs `weekend gossip join` with the reference solutions. */
export async function startStudent(name: string, ...flags: string[]): Promise<StudentMember> {
  const { host, port } = await freeAddress();
  const lineup = 'gossip=reference,coordinates=reference';
  const options = ['--name', name, '--listen', `${host}:${port}`, '--lineup', lineup];
  const command = [join(root, 'packages/cli/bin/weekend.js'), 'gossip', 'join', ...flags, ...options];
  const child = spawn(process.execPath, command, { stdio: ['ignore', 'pipe', 'inherit'] });
  onTestFinished(() => {
    child.kill('SIGKILL');
  });
  const log = new LineLog(child.stdout);
  await log.waitFor(`${name} runs at`);
  return { child, log, listen: { host, port } };
}

/** Resolves when every agent has logged this text. */
export const waitForAll = async (agents: readonly SerfAgent[], text: string): Promise<void> => {
  await Promise.all(agents.map(({ log }) => log.waitFor(text)));
};
