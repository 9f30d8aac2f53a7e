/** Tests gossip, serfHealth and `--join` with real processes. */
import { type ChildProcessByStdio, spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import type { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { freePort } from '@weekend/process/free-ports';
import { root } from '@weekend/system/paths';
import type { Lineup } from '@weekend/workshop/lineup';
import { submission } from '@weekend/workshop/testing/submissions';
import { expect, onTestFinished, test } from 'vitest';
import { expectMembers, polling, startGossipCluster } from '../../testing/gossip-cluster.ts';
import { type ClusterConfig, clusterFolder } from '../config/cluster-config.ts';
import { keyVariable, nodeMain, toFlags } from '../config/node-settings.ts';

const options = { timeout: 240_000 };

const request = async (port: number, path: string, method = 'GET', body?: object): Promise<unknown> =>
  (await fetch(`http://127.0.0.1:${port}/v1/${path}`, { method, ...(body && { body: JSON.stringify(body) }) })).json();

test('a partition cuts gossip, and ends the sessions of the lost node that have serfHealth', options, async () => {
  const { cluster, port } = await startGossipCluster('process', 3);
  await expectMembers(port, 'alive', 'alive', 'alive');
  // Stage 10 moves each node away from the origin.
  const moved = { Coord: { Vec: expect.arrayContaining([expect.not.closeTo(0, 9)]) } };
  await expect.poll(() => request(port, 'coordinate/nodes'), polling).toMatchObject([moved, moved, moved]);
  for (const session of [{ Node: 'n2' }, { Node: 'n3' }, { Node: 'n3', checks: [] }])
    await request(port, 'session/create', 'PUT', session);

  await cluster.partition([['n1', 'n2'], ['n3']]);
  await expectMembers(port, 'alive', 'alive', 'failed');
  await expect.poll(() => request(port, 'session/node/n3'), polling).toMatchObject([{ NodeChecks: [] }]);
  await cluster.heal();
  await expectMembers(port, 'alive', 'alive', 'alive');
  await expectMembers(port + 2, 'alive', 'alive', 'alive');
  expect(await request(port, 'session/node/n2')).toMatchObject([{ NodeChecks: ['serfHealth'] }]);
});

type NodeProcess = ChildProcessByStdio<null, null, Readable>;

/** Starts a node that knows only the HTTP address of n1. It uses `port` and the next port. */
function startJoining(config: ClusterConfig, id: string, port: number, stages: Lineup = {}): NodeProcess {
  const flags = toFlags(id, {
    data: join(clusterFolder(config.name), `joining-${id}`),
    http: `127.0.0.1:${port}`,
    listen: `127.0.0.1:${port + 1}`,
    peers: [],
    lineup: { ...config.lineup, ...stages },
  });
  const child = spawn(process.execPath, [nodeMain, ...flags, `--join=127.0.0.1:${config.nodes[0]?.http}`], {
    cwd: root,
    env: { ...process.env, [keyVariable]: config.key },
    stdio: ['ignore', 'ignore', 'pipe'],
  });
  onTestFinished(() => void child.kill('SIGKILL'));
  return child;
}

async function waitForExit(child: NodeProcess): Promise<[code: number, error: string]> {
  const [[code], error] = await Promise.all([once(child, 'exit'), text(child.stderr)]);
  return [code, error];
}

test(
  'a node joins with one address, stays removed after a restart, and stops if stage 09 throws',
  options,
  async () => {
    const { cluster, port } = await startGossipCluster('process', 1);
    const ownPort = await freePort(2);
    const servers = (): Promise<unknown> => request(port, 'operator/raft/configuration');
    const withoutData = startJoining(cluster.config, 'n1', ownPort);
    expect(await waitForExit(withoutData)).toEqual([2, expect.stringContaining('cluster replace n1')]);

    const added = startJoining(cluster.config, 'n2', ownPort);
    await expect.poll(servers, polling).toMatchObject({ Servers: [{ ID: 'n1' }, { ID: 'n2', Voter: true }] });
    await expectMembers(port, 'alive', 'alive');
    await request(port, 'operator/raft/peer?id=n2', 'DELETE');
    added.kill('SIGKILL');
    await waitForExit(added);

    // Three probes leave enough time for a request to join.
    const gossip = submission(`export const gossip = {
    onProbe(state) { if (++state.sequence === 3) throw new Error('third probe'); },
    onProbeTimeout() {}, onPing() {}, onUpdate() {}, selectUpdates: () => [],
  };`);
    const restarted = startJoining(cluster.config, 'n2', ownPort, { gossip });
    expect(await waitForExit(restarted)).toEqual([70, expect.stringContaining('third probe')]);
    expect(await servers()).toMatchObject({ Servers: [{ ID: 'n1' }] });
  },
);
