/** Tests that a data folder refuses the flags of another cluster, and that nodes with other first voters do not connect. */
import { expect, test } from 'vitest';
import { anyPort, type Probe, probe, startNode, temporaryFolder, until } from '../../test/test-nodes.ts';
import type { NodeOptions } from '../index.ts';

const peersOf = (...ids: string[]) => Object.fromEntries(ids.map((id) => [id, anyPort]));

const withVoters: Partial<NodeOptions<Probe>> = {
  savedVoters: () => undefined,
  protocol: probe({ dynamicMembers: true, start: (_me, _peers, saved) => saved }),
  describe: ({ firstVoters }) => ({ firstVoters: String(firstVoters) }),
};

/** Returns a function that runs a node on one folder, and returns the first voters that its protocol receives. */
function folder() {
  const data = temporaryFolder();
  return async (options: Partial<NodeOptions<Probe>>) => {
    const node = await startNode({ ...withVoters, data, ...options });
    await until(node, ({ state }) => 'firstVoters' in state);
    await node.stop();
    return node.status().state.firstVoters;
  };
}

test('other voters are refused until the log has changed the members', async () => {
  const run = folder();
  await run({ peers: peersOf('n2', 'n3') });
  for (const options of [{ peers: {} }, { peers: peersOf('n2', 'n3', 'n4') }, { voters: ['n2', 'n3'] }])
    await expect(run(options)).rejects.toThrow('its cluster started with the voters n1,n2,n3, but the flags name');
  expect(await run({ peers: peersOf('n3', 'n2') })).toBe('n1,n2,n3');
  expect(await run({ peers: peersOf('n2'), savedVoters: () => 'changed' })).toBe('n1,n2,n3');
});

test('a node that joined later may get other peers, but does not become a first voter', async () => {
  const run = folder();
  await run({ voters: ['n2'] });
  expect(await run({ voters: ['n2', 'n3'] })).toBe('n2');
  await expect(run({ peers: peersOf('n2') })).rejects.toThrow('started with the voters n2,');
});

test('another key is refused, unless the flag from the message is given', async () => {
  const run = folder();
  await run({});
  const clusterKey = 'the key of another cluster';
  const message = await run({ clusterKey }).catch(String);
  expect(message).toContain('belongs to a cluster with another key');
  expect(await run({ clusterKey, cluster: /--cluster=(\w+)/.exec(String(message))?.[1] })).toBe('n1');
});

test('a folder of an earlier release learns its voters from its snapshot, or from the peers that it has seen', async () => {
  await expect(folder()({ savedVoters: () => ['n1', 'n2'] })).rejects.toThrow('started with the voters n1,n2,');
  const data = temporaryFolder();
  const earlier = await startNode({ data, protocol: probe({ dynamicMembers: true }) });
  await startNode({ id: 'n2', peers: { n1: earlier.listen } });
  await expect.poll(() => earlier.status().generations, { timeout: 60_000 }).toEqual({ n2: 0 });
  await earlier.stop();
  await expect(startNode({ ...withVoters, data })).rejects.toThrow('started with the voters n1,n2,');
  await startNode({ ...withVoters, data, peers: peersOf('n2') });
});

test('a node refuses the empty nodes of a larger cluster, which would overwrite its log', async () => {
  const n1 = await startNode(withVoters);
  await startNode({ ...withVoters, id: 'n2', peers: { n1: n1.listen, n3: anyPort } });
  await until(n1, ({ counters }) => counters.refused['other-voters'] > 0);
  expect(n1.status().peers).toEqual({});
});
