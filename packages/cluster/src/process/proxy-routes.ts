/** Stores the addresses of a cluster's proxy, so that a node that another program restarts cannot bypass a partition. */
import { join } from 'node:path';
import { readTextIfExists, writeFileAtomic } from '@weekend/system/files/atomic-file';
import { type ClusterConfig, clusterFolder, isAbandoned } from '../config/cluster-config.ts';
import type { NetworkProxy } from './network-proxy.ts';

/** The address at which one node reaches each peer. */
type Routes = Record<string, string>;

const fileOf = ({ name }: ClusterConfig): string => join(clusterFolder(name), 'proxy.json');

export function saveProxyRoutes(config: ClusterConfig, proxy: NetworkProxy): void {
  const ids = config.nodes.map(({ id }) => id);
  const routesOf = (from: string): Routes => Object.fromEntries(ids.map((to) => [to, proxy.addressOf(from, to)]));
  writeFileAtomic(fileOf(config), JSON.stringify(Object.fromEntries(ids.map((id) => [id, routesOf(id)]))));
}

/** Returns the routes of each node while the cluster's owner runs the proxy. */
export function readProxyRoutes(config: ClusterConfig): Record<string, Routes> | undefined {
  const text = config.owner && !isAbandoned(config) && readTextIfExists(fileOf(config));
  return text ? JSON.parse(text) : undefined;
}
