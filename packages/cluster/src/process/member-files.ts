/** Stores changes of the members of a cluster, in files beside its `cluster.json`. */

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { prepareFolders } from '@weekend/process/prepared-folder';
import { readTextIfExists, renameWhenFree, writeFileAtomic } from '@weekend/system/files/atomic-file';
import { type ClusterConfig, clusterFolder } from '../config/cluster-config.ts';
import type { NodeSettings } from '../config/node-settings.ts';

/** Saves the initial nodes of the cluster. Only the first call has an effect, because every log begins with these nodes. */
export function noteFirstMembers(cluster: string, ids: readonly string[]): void {
  const file = join(cluster, 'voters');
  if (!existsSync(file)) writeFileAtomic(file, ids.join(','));
}

const readFirstMembers = (cluster: string): string[] | undefined =>
  readTextIfExists(join(cluster, 'voters'))?.split(',');

/** Gives the data folders of a new cluster their ids, unless a restore has done so. No node then has to wait for the others. */
export async function prepareCluster({ name, nodes }: ClusterConfig): Promise<void> {
  const [cluster, ids] = [clusterFolder(name), nodes.map(({ id }) => id)];
  const dataOf = (id: string): string => join(cluster, id, 'data');
  if (!ids.map(dataOf).some(existsSync)) await prepareFolders(ids, readFirstMembers(cluster) ?? ids, dataOf);
}

/** Returns the first voters for node `id`. Only a data folder of an earlier release needs them. */
export function memberSettings(cluster: string, id: string): Pick<NodeSettings, 'voters'> {
  const hasJoined = existsSync(join(cluster, id, 'joined'));
  return { voters: readFirstMembers(cluster)?.filter((voter) => !hasJoined || voter !== id) };
}

/** Returns the number of a node's disk: 0 for the first, and more for a node that was added or replaced. */
export const diskNumber = (cluster: string, id: string): number =>
  Number(readTextIfExists(join(cluster, id, 'joined'))) || 0;

export function noteNewDisk(cluster: string, id: string): void {
  writeFileAtomic(join(cluster, id, 'joined'), String(diskNumber(cluster, id) + 1));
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
