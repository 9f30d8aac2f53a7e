/** Creates, partitions, heals and removes the Docker networks of a cluster. */

import { ignoreNotFound } from '@weekend/system/docker/errors';
import { forEachParallel } from '@weekend/system/for-each-parallel';
import type Docker from 'dockerode';
import type { ClusterConfig } from '../config/cluster-config.ts';
import { leaveInTurn } from './leave-in-turn.ts';
import type { Names } from './names.ts';
import { removeCompletely } from './remove.ts';

export interface Networks {
  /** Creates the networks that are missing. */
  create(): Promise<void>;
  /** Connects a node's container to the common network, or to its side of a partition. */
  join(id: string, side?: string): Promise<void>;
  partition(groups: readonly (readonly string[])[]): Promise<void>;
  groups(): Promise<string[][]>;
  remove(): Promise<void>;
}

export function networksOf(docker: Docker, config: ClusterConfig, names: Names): Networks {
  const ids = config.nodes.map(({ id }) => id);

  const listOwnNetworks = () => docker.listNetworks({ filters: names.filters });

  /** Connects a container under its node's id, so that the nodes find each other by id in every network. */
  const connect = (network: string, id: string) =>
    docker.getNetwork(network).connect({ Container: names.node(id), EndpointConfig: { Aliases: [id] } });

  const disconnect = (network: string, container: string) =>
    leaveInTurn(() => docker.getNetwork(network).disconnect({ Container: container, Force: true }));

  const makeInternal = (name: string) =>
    docker.createNetwork({ Name: name, Driver: 'bridge', Internal: true, Labels: names.labels() });

  /** Returns the network that each node's container is connected to, without the one for status pages. */
  async function currentNetworks(): Promise<Record<string, string | undefined>> {
    const containers = await docker.listContainers({ all: true, filters: names.filters });
    return Object.fromEntries(
      ids.map((id) => {
        const container = containers.find(({ Names }) => Names.includes(`/${names.node(id)}`));
        const all = Object.keys(container?.NetworkSettings.Networks ?? {});
        return [id, all.find((network) => network !== names.front)];
      }),
    );
  }

  async function move(id: string, from: string | undefined, to: string): Promise<void> {
    if (from === to) return;
    if (from) await disconnect(from, names.node(id));
    await connect(to, id);
  }

  /** Moves each node directly to its side, so that a node which stays cut off is never connected in between. */
  async function partition(groups: readonly (readonly string[])[]): Promise<void> {
    const [before, existing] = [await currentNetworks(), await listOwnNetworks()];
    const sides = groups.map((_, i) => names.side(i + 1));
    for (const side of sides) if (!existing.some(({ Name }) => Name === side)) await makeInternal(side);
    const sideOf = (id: string): string => sides[groups.findIndex((group) => group.includes(id))] ?? names.network;
    await forEachParallel(ids, (id) => move(id, before[id], sideOf(id)));
    const unused = existing.filter(({ Name }) => ![names.network, names.front, ...sides].includes(Name));
    await forEachParallel(unused, ({ Id }) => removeNetwork(Id));
  }

  /** Also disconnects containers that do not belong to the cluster, because Docker keeps a network that is in use. */
  async function removeNetwork(id: string): Promise<void> {
    const network = docker.getNetwork(id);
    const found = await network.inspect().catch(ignoreNotFound);
    for (const container of Object.keys(found?.Containers ?? {})) await disconnect(id, container).catch(ignoreNotFound);
    await removeCompletely(() => network.remove());
  }

  return {
    async create() {
      const existing = (await listOwnNetworks()).map(({ Name }) => Name);
      if (!existing.includes(names.front))
        await docker.createNetwork({
          Name: names.front,
          Driver: 'bridge',
          Labels: names.labels(),
          // Disables traffic between containers, so that nodes cannot bypass a partition through this network.
          Options: { 'com.docker.network.bridge.enable_icc': 'false' },
        });
      if (!existing.includes(names.network)) await makeInternal(names.network);
    },

    join: (id, side = names.network) => connect(side, id),

    partition,

    async groups() {
      const current = await currentNetworks();
      const sides = ids.map((_, i) => ids.filter((id) => current[id] === names.side(i + 1)));
      return sides.filter((side) => side.length > 0);
    },

    async remove() {
      await forEachParallel(await listOwnNetworks(), ({ Id }) => removeNetwork(Id));
    },
  };
}
