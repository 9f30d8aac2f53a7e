/** Changes the nodes of a cluster in its `cluster.json`. */
import { join } from 'node:path';
import { writeFileAtomic } from '@weekend/workshop/workspace/atomic-file';
import { type ClusterConfig, clusterFolder, type NodeConfig } from './cluster-config.ts';

/** Saves the new nodes and returns the new configuration. */
export function updateNodes(config: ClusterConfig, nodes: readonly NodeConfig[]): ClusterConfig {
  const changed = { ...config, nodes };
  writeFileAtomic(join(clusterFolder(config.name), 'cluster.json'), `${JSON.stringify(changed, undefined, 2)}\n`);
  return changed;
}
