/**
 * Decides how the empty nodes of a generated file may found a cluster. The new nodes of a larger file can be a majority. They must not
 * start a second cluster while the nodes with the data are down.
 */
import type Docker from 'dockerode';
import type { GeneratedFile } from './generated-file.ts';
import { nodeNames, volumeOf } from './names.ts';

/**
 * Returns the first voters for a file with `count` nodes, or undefined if all nodes vote. `earlier`: the file that it replaces.
 * `withVolume`: the nodes that have a volume, or undefined if that is unknown.
 */
export function chooseFirstVoters(
  count: number,
  earlier: GeneratedFile | undefined,
  withVolume?: readonly string[],
): string[] | undefined {
  if (withVolume?.length === 0) return undefined;
  const grows = count > (earlier?.nodes ?? withVolume?.length ?? count);
  const kept = earlier?.voters ?? (grows ? withVolume : undefined);
  const voters = nodeNames(count).filter((id) => kept?.includes(id));
  return voters.length > 0 && voters.length < count ? voters : undefined;
}

/** Returns the nodes that have a volume in this project of Docker Compose. */
export async function findNodesWithVolume(docker: Docker, project: string): Promise<string[]> {
  const { Volumes } = await docker.listVolumes();
  return (Volumes ?? []).flatMap(({ Labels }) => {
    const volume = Labels?.['com.docker.compose.volume'] ?? '';
    const id = /^node\d+/.exec(volume)?.[0] ?? '';
    return Labels?.['com.docker.compose.project'] === project && volume === volumeOf(id) ? [id] : [];
  });
}
