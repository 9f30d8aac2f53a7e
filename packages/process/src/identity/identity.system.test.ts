/** Tests over TCP how empty folders found or learn their cluster, and that two clusters stay apart. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { RawConnection } from '../../test/raw-connection.ts';
import { anyPort, type Probe, probe, startNode, startTwoNodes, temporaryFolder, until } from '../../test/test-nodes.ts';
import type { NodeOptions, RunningNode } from '../index.ts';
import { prepareFolders } from './prepared-folder.ts';

/** A protocol with voters, which shows the peers and the identity that it receives. */
const withVoters: Partial<NodeOptions<Probe>> = {
  hasChangedMembers: () => false,
  protocol: probe({ dynamicMembers: true, start: (_me, peers, { identity }) => ({ peers, identity }) }),
  describe: ({ peers, identity }) => ({ peers: String(peers), identity: JSON.stringify(identity) }),
};

async function identityOf(node: RunningNode): Promise<{ folder: string; folders: Record<string, string> }> {
  await until(node, ({ state }) => 'identity' in state);
  return JSON.parse(String(node.status().state.identity));
}

test('two empty nodes of three found a cluster, and only the first folder that arrives later counts as the third', async () => {
  const options = { ...withVoters, voters: ['n1', 'n2', 'n3'] };
  const [n1, n2] = await startTwoNodes(options, options);
  const { folders } = await identityOf(n1);
  expect(await identityOf(n2)).toMatchObject({ folder: folders.n2, folders });
  const startThird = () => startNode({ ...options, id: 'n3', peers: { n1: n1.listen } });
  const n3 = await startThird();
  expect((await identityOf(n3)).folder).toBe(folders.n3);
  // It connects again with its new id.
  await until(n3, ({ peers }) => peers.n1?.connected === false);
  await until(n3, ({ peers }) => peers.n1?.connected === true);
  await n3.stop();
  expect((await identityOf(await startThird())).folder).not.toBe(folders.n3);
});

test('a prepared folder starts alone, and keeps its voters with other flags and another key', async () => {
  const root = temporaryFolder();
  const data = join(root, 'n1');
  const { cluster, folders } = await prepareFolders(['n1', 'n2'], ['n1', 'n2'], (id) => join(root, id));
  for (const flags of [{}, { peers: { n3: anyPort, n4: anyPort }, generation: 1, clusterKey: 'another key' }]) {
    const node = await startNode({ ...withVoters, data, ...flags });
    expect(await identityOf(node)).toMatchObject({ folder: folders.n1, folders });
    expect(node.status()).toMatchObject({ cluster, state: { peers: 'n2' } });
    expect(existsSync(join(data, 'PREPARED'))).toBe(false);
    await node.stop();
  }
});

test('a node refuses another cluster with the same key, and stops if most nodes that it knows belong to it', async () => {
  const root = temporaryFolder();
  await prepareFolders(['n2', 'n3'], ['n2', 'n3'], (id) => join(root, id));
  const data = temporaryFolder();
  await prepareFolders(['n1'], ['n1'], () => data);
  const n1 = await startNode({ ...withVoters, data, peers: { n2: anyPort, n3: anyPort } });
  const startOther = (id: string) => startNode({ ...withVoters, id, data: join(root, id), peers: { n1: n1.listen } });
  await startOther('n2');
  await until(n1, ({ counters }) => counters.refused['other-cluster'] > 0);
  expect(n1.status().counters.messagesReceived).toBe(0);
  await startOther('n3');
  expect(await n1.stopped).toMatchObject({ kind: 'other-cluster', message: expect.stringContaining('(n2, n3)') });
});

test('a folder with an id refuses a node of an earlier release', async () => {
  const n1 = await startNode(withVoters);
  const earlier = new RawConnection(n1.listen);
  await earlier.shakeHands();
  await earlier.closed;
  expect(n1.status().counters.refused['other-version']).toBe(1);
});
