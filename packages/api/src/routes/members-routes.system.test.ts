/** Tests that nodes can be added and removed over HTTP, and that `/v1/status/peers` then lists the current members. */
import { expect, test } from 'vitest';
import { solution, startTestCluster } from '../../testing/cluster.ts';
import { requestFrom } from '../../testing/http.ts';

const path = 'operator/raft/peer';

test('the list of peers contains the current members', async () => {
  const cluster = await startTestCluster({
    stages: { snapshots: solution('07-snapshots/snapshots.ts'), membership: solution('08-membership/membership.ts') },
  });
  const leader = await cluster.leader();
  const other = cluster.ids.find((id) => id !== leader) ?? '';
  const send = requestFrom(cluster, leader);
  const peers = async (): Promise<string[]> => JSON.parse((await send('GET', 'status/peers')).text);
  expect(await peers()).toHaveLength(3);
  await cluster.until(leader, ({ commitIndex }) => Number(commitIndex) > 0);
  await cluster.until(leader, () => Object.values(cluster.node(leader).status().peers).every((peer) => peer.connected));

  expect(await send('DELETE', `${path}?id=${other}`)).toMatchObject({ status: 200 });
  expect(await peers()).toHaveLength(2);

  expect(await send('PUT', `${path}?id=${other}`)).toMatchObject({ status: 200, text: 'true' });
  await cluster.until(leader, ({ voters }) => String(voters).includes(other));
  // These requests change nothing.
  expect(await send('PUT', `${path}?id=${other}`)).toMatchObject({ status: 200, text: 'false' });
  expect(await send('PUT', `${path}?id=${other}&address=127.0.0.1:1`)).toMatchObject({ status: 409 });
  expect(await send('DELETE', `${path}?id=${other}&version=0`)).toMatchObject({ status: 200, text: 'false' });
  expect(await peers()).toHaveLength(3);

  expect(await send('PUT', path)).toMatchObject({ status: 400 });
  expect(await send('PUT', `${path}?id=n9&version=new`)).toMatchObject({ status: 400 });
});

test('refuses unusable names and addresses, and a removal that leaves no majority', async () => {
  const cluster = await startTestCluster();
  await cluster.leader();
  await cluster.crash('n3');
  await cluster.until('n1', () => !cluster.node('n1').status().peers.n3?.connected);
  await cluster.until('n1', () => cluster.node('n1').status().peers.n2?.connected === true);
  await cluster.leader();
  const send = requestFrom(cluster, 'n1');
  for (const query of [
    'n4',
    'n4&address=x',
    'n4&address=localhost:0',
    'n4&address=0.0.0.0:1',
    '__proto__&address=localhost:1',
  ])
    expect((await send('PUT', `${path}?id=${query}`)).status, query).toBe(400);
  expect((await send('PUT', `${path}?id=n4&address=localhost:${cluster.node('n2').listen.port}`)).status).toBe(409);
  expect(await send('DELETE', `${path}?id=n2`)).toMatchObject({
    status: 409,
    text: expect.stringContaining('n3 first'),
  });
  expect((await send('DELETE', `${path}?id=n3&version=0`)).status).toBe(200);
});

test('a removal waits for the election of a leader', async () => {
  const send = requestFrom(await startTestCluster({ size: 1 }), 'n1');
  expect((await send('DELETE', `${path}?id=n1`)).text).toBe('Cannot remove n1: it is the only voter.');
});
