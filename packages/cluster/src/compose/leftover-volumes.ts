/**
 * Finds the volumes of nodes that a compose file no longer names. `docker compose down -v` keeps them, and a larger file would start
 * its new nodes with their old data.
 */
import { t } from '@weekend/messages/t';
import type Docker from 'dockerode';
import { findNodesWithVolume } from './first-voters.ts';
import { nodeNames, volumeOf } from './names.ts';
import { listGeneratedFiles, projectNames } from './project-name.ts';

/** Returns the volumes of `nodes` that a file with `count` nodes does not name. */
export const volumesBeyond = (count: number, nodes: readonly string[], project: string): string[] =>
  nodes
    .filter((id) => !nodeNames(count).includes(id))
    .map((id) => `${project}_${volumeOf(id)}`)
    .sort();

export const removalCommand = (volumes: readonly string[]): string => `docker volume rm ${volumes.join(' ')}`;

/**
 * Returns the generator's warning, if a file with `count` nodes replaces one with `earlierCount`. `withVolume`: the nodes that have a
 * volume, or undefined if that is unknown.
 */
export function warnOfLeftovers(
  project: string,
  count: number,
  earlierCount: number | undefined,
  withVolume: readonly string[] | undefined,
): string[] {
  const kept = Math.min(count, earlierCount ?? count);
  const volumes = volumesBeyond(kept, withVolume ?? nodeNames(Math.max(count, earlierCount ?? 0)), project);
  const message = withVolume ? 'compose-leftovers' : 'compose-possible-leftovers';
  return volumes.length > 0 ? [t(message, { command: removalCommand(volumes) })] : [];
}

/** Returns the leftover volumes of the compose file in a folder. Returns none without such a file, or if `find` finds no engine. */
export async function findLeftoverVolumes(folder: string, find: () => Promise<Docker | undefined>): Promise<string[]> {
  const count = listGeneratedFiles(folder)[0]?.nodes;
  const docker = count === undefined ? undefined : await find();
  if (count === undefined || !docker) return [];
  const [project] = projectNames(folder);
  return volumesBeyond(count, await findNodesWithVolume(docker, project), project);
}
