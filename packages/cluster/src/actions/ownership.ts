/** Hands the default cluster to a workbench, and takes it back. The caller holds the cluster's lock. */

import { forEachParallel } from '@weekend/system/for-each-parallel';
import { type ClusterConfig, isLeftover, updateConfig } from '../config/cluster-config.ts';
import type { NetworkProxy } from '../process/network-proxy.ts';
import { saveProxyRoutes } from '../process/proxy-routes.ts';
import type { RunningCluster } from '../running-cluster.ts';
import { mayHaveKeys } from './may-have-keys.ts';
import { isStopped } from './up-again.ts';

/** A sealed cluster with an owner would count as interrupted after a crash of the workbench. */
export const canTakeOver = async (cluster: RunningCluster): Promise<boolean> =>
  cluster.config.owner === undefined && !cluster.config.seal && isStopped(cluster);

/** Makes this process the owner of a stopped cluster. Its processes then connect through `proxy`. */
export async function takeOver(config: ClusterConfig, proxy: NetworkProxy): Promise<void> {
  if (config.runtime === 'process') {
    await proxy.open();
    saveProxyRoutes(config, proxy);
  }
  updateConfig(config, { owner: process.pid });
}

/** Stops a cluster whose owner ends or has ended. Deletes it only if it has no keys. */
export async function release(cluster: RunningCluster): Promise<void> {
  if (isLeftover(cluster.config) || !(await mayHaveKeys(cluster))) return cluster.down();
  const { owner: _, ...config } = cluster.config;
  await forEachParallel(config.nodes, ({ id }) => cluster.stop(id));
  updateConfig(config, {});
}
