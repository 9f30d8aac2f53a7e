/** Stores changes of the members of a cluster, in files beside its `cluster.json`. */

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { nextGeneration } from '@weekend/process/status';
import { readTextIfExists, renameWhenFree, writeFileAtomic } from '@weekend/workshop/workspace/atomic-file';
import { clusterFolder } from '../config/cluster-config.ts';
import type { NodeSettings } from '../config/node-settings.ts';
import type { RunningCluster } from '../running-cluster.ts';
import { readStatuses } from '../status/cluster-status.ts';

/** Saves the initial nodes of the cluster. Only the first call has an effect, because every log begins with these nodes. */
export function noteFirstMembers(cluster: string, ids: readonly string[]): void {
  const file = join(cluster, 'voters');
  if (!existsSync(file)) writeFileAtomic(file, ids.join(','));
}

/** Returns the settings of node `id` that depend on earlier changes of the members. */
export function memberSettings(cluster: string, id: string): Pick<NodeSettings, 'voters' | 'generation'> {
  const voters = readTextIfExists(join(cluster, 'voters'))?.split(',');
  const joined = readTextIfExists(join(cluster, id, 'joined'));
  if (joined === undefined) return { voters };
  // The node has started with an empty disk, so it is not an initial voter. Earlier releases left the file empty.
  return { voters: voters?.filter((voter) => voter !== id), generation: Number(joined) || undefined };
}

/** Gives the next disk of a node a higher generation than its last one. Asks the running nodes, because the node's folder may be lost. */
export async function noteNewDisk(cluster: RunningCluster, id: string): Promise<void> {
  const folder = clusterFolder(cluster.config.name);
  const seen = (await readStatuses(cluster)).flatMap(({ view }) => view ?? []);
  writeFileAtomic(join(folder, id, 'joined'), String(nextGeneration(id, seen, memberSettings(folder, id).generation)));
}

/** Moves the data of a node aside, so that it starts as a new node. Returns the new path of the data. */
export function moveDataAside(cluster: string, id: string): string | undefined {
  const data = join(cluster, id, 'data');
  if (!existsSync(data)) return undefined;
  let count = 1;
  while (existsSync(`${data}.replaced-${count}`)) count += 1;
  const backupFolder = `${data}.replaced-${count}`;
  renameWhenFree(data, backupFolder);
  return backupFolder;
}
