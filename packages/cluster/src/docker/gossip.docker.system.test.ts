/** Tests gossip between containers, whose IP addresses change during a partition. */

import { expect, test } from 'vitest';
import { expectMembers, startGossipCluster } from '../../testing/gossip-cluster.ts';

test('a partition cuts gossip, and the nodes find each other afterwards', {
  tags: ['docker'],
  timeout: 300_000,
}, async () => {
  const { cluster, port } = await startGossipCluster('docker', 3);
  await expectMembers(port, 'alive', 'alive', 'alive');
  await cluster.partition([['n3']]);
  await cluster.partition([['n3'], ['n1', 'n2']]);
  expect(await cluster.groups()).toEqual([['n3'], ['n1', 'n2']]);
  await expectMembers(port, 'alive', 'alive', 'failed');
  await cluster.heal();
  expect(await cluster.groups()).toEqual([]);
  await expectMembers(port, 'alive', 'alive', 'alive');
});
