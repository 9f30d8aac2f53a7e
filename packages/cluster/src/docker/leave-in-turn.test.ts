/** Tests that no action of a cluster makes two containers leave a network at once. The engine is a mock. */
import type Docker from 'dockerode';
import { expect, test } from 'vitest';
import { createNodeConfigs } from '../config/cluster-config.ts';
import type { RunningCluster } from '../running-cluster.ts';
import { dockerCluster } from './docker-cluster.ts';
import { leaveInTurn } from './leave-in-turn.ts';
import { namesOf } from './names.ts';

const ids = ['n1', 'n2', 'n3'];

/** Returns a cluster whose containers are in `network`, and the events of each request that makes a container leave. */
function mockCluster(network: 'common' | 'side') {
  const nodes = createNodeConfigs(ids.length, 8080);
  const config = { name: `in-turn-${process.pid}`, runtime: 'docker' as const, nodes, lineup: {}, key: '' };
  const names = namesOf(config);
  const Networks = { [network === 'common' ? names.network : names.side(1)]: {} };
  const events: string[] = [];
  const succeed = async () => {};
  const leave = async () => {
    events.push('begin');
    // Lets a parallel request begin.
    await Promise.resolve();
    events.push('end');
  };
  const inspect = async () => ({ State: { Running: true } });
  const docker = {
    listContainers: async () =>
      ids.map((id) => ({ Id: id, Names: [`/${names.node(id)}`], NetworkSettings: { Networks } })),
    listNetworks: async () => [],
    listVolumes: async () => ({}),
    createNetwork: succeed,
    getNetwork: () => ({ connect: succeed, disconnect: leave }),
    // A killed container has left its networks only when `wait` returns.
    getContainer: () => ({ inspect, stop: leave, remove: leave, kill: succeed, wait: leave }),
  };
  return { cluster: dockerCluster(docker as unknown as Docker, config), events };
}

const actions: Record<string, (cluster: RunningCluster) => Promise<unknown>> = {
  stop: (cluster) => Promise.all(ids.map(cluster.stop)),
  kill: (cluster) => Promise.all(ids.map(cluster.kill)),
  partition: (cluster) => cluster.partition([ids]),
  heal: (cluster) => cluster.heal(),
  down: (cluster) => cluster.down(),
};

test.for(Object.entries(actions))('%s lets the containers leave one at a time', async ([name, act]) => {
  const { cluster, events } = mockCluster(name === 'heal' ? 'side' : 'common');
  await act(cluster);
  expect(events).toEqual(ids.flatMap(() => ['begin', 'end']));
});

test('a failed request rejects for its caller, and the next request still runs', async () => {
  const failed = leaveInTurn(() => Promise.reject(new Error('refused')));
  const next = leaveInTurn(async () => 'left');
  await expect(failed).rejects.toThrow('refused');
  expect(await next).toBe('left');
});
