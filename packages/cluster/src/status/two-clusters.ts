/** Finds out whether the nodes of one configuration or compose file belong to two clusters. */
import { join } from 'node:path';
import { t } from '@weekend/messages/t';
import { readTextIfExists } from '@weekend/system/files/atomic-file';
import { stripControlCharacters } from '@weekend/system/terminal/text';
import { parseGeneratedFile } from '../compose/generated-file.ts';
import { composeNames, nodeNames } from '../compose/names.ts';
import { defaultClusterName, listClusterConfigs } from '../config/cluster-config.ts';
import { type NodeObservation, readNodeStatus } from './cluster-status.ts';

type Nodes = readonly Pick<NodeObservation, 'id' | 'view'>[];

/** Returns the message that lists the nodes of each cluster, or undefined if there is only one. */
export function describeTwoClusters(nodes: Nodes): string | undefined {
  const groups = groupByCluster(nodes);
  const strangers = [...new Set(nodes.flatMap(({ view }) => view?.otherCluster ?? []))];
  if (groups.length === 1 && strangers.length > 0) groups.push(`(${stripControlCharacters(strangers.join(', '))})`);
  return groups.length > 1 ? t('diagnosis-two-clusters', { clusters: groups.join(' ') }) : undefined;
}

/** Returns the responding nodes of each cluster, such as `(n1, n2)`. A blank node has no cluster. */
export function groupByCluster(nodes: Nodes): string[] {
  const founded = nodes.filter(({ view }) => typeof view?.cluster === 'string');
  const groups = Map.groupBy(founded, ({ view }) => view?.cluster);
  return [...groups.values()].map((group) => `(${group.map(({ id }) => id).join(', ')})`);
}

/** Asks the nodes of `cluster up`, and those of the compose file in a folder. */
export async function findTwoClusters(folder: string): Promise<string | undefined> {
  const file = composeNames.map((name) => readTextIfExists(join(folder, name))).find(Boolean) ?? '';
  const { nodes: count = 0, basePort } = parseGeneratedFile(file) ?? {};
  const ofFile = nodeNames(basePort ? count : 0).map((id, i) => ({ id, http: Number(basePort) + i }));
  const own = listClusterConfigs().find(({ name }) => name === defaultClusterName);
  for (const nodes of [own?.nodes ?? [], ofFile]) {
    const views = nodes.map(async ({ id, http }) => {
      const view = await readNodeStatus(id, `http://127.0.0.1:${http}`);
      return { id, ...(view && { view }) };
    });
    const message = describeTwoClusters(await Promise.all(views));
    if (message) return message;
  }
  return undefined;
}
