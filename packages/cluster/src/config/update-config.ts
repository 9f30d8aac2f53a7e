/** Changes the `cluster.json` of an existing cluster. */
import { join } from 'node:path';
import { writeFileAtomic } from '@weekend/workshop/workspace/atomic-file';
import { type ClusterConfig, clusterFolder } from './cluster-config.ts';
import { toStoredText } from './stored-config.ts';

/** Saves the changed fields and returns the new configuration. */
export function updateConfig(config: ClusterConfig, changes: Partial<ClusterConfig>): ClusterConfig {
  const changed = { ...config, ...changes };
  writeFileAtomic(join(clusterFolder(config.name), 'cluster.json'), toStoredText(changed));
  return changed;
}
