/** Copies a data folder into and out of the volume of a container that is not running. */
import { mkdirSync, readdirSync, statSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { dirname, join, sep } from 'node:path';
import { archive, type Item } from '@weekend/system/docker/archive';
import { ignoreNotFound } from '@weekend/system/docker/errors';
import type Docker from 'dockerode';
import { type Extract, extract } from 'tar-stream';
import { dataFolder } from '../container.ts';

/** The user who runs the node, as in the Dockerfile. */
const nodeUser = 1000;

export async function hasData(container: Docker.Container): Promise<boolean> {
  const response = await container.infoArchive({ path: `${dataFolder}/CURRENT` }).catch(ignoreNotFound);
  // An open response would keep this process running.
  response?.destroy();
  return Boolean(response);
}

export async function uploadData(
  container: Docker.Container,
  folder: string,
  abortSignal?: AbortSignal,
): Promise<void> {
  const items = readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((path): Item => {
    const [name, from] = [path.replaceAll(sep, '/'), join(folder, path)];
    return statSync(from).isDirectory() ? { kind: 'folder', name, mode: 0o755 } : { kind: 'file', name, from };
  });
  await container.putArchive(archive(items, nodeUser), { path: dataFolder, abortSignal });
}

export async function uploadText(
  container: Docker.Container,
  name: string,
  text: string,
  abortSignal: AbortSignal,
): Promise<void> {
  await container.putArchive(archive([{ kind: 'text', name, text }], nodeUser), { path: dataFolder, abortSignal });
}

/** Copies only regular files, because a link could point to a file of this computer. */
export async function downloadData(container: Docker.Container, folder: string): Promise<void> {
  for await (const entry of await readEntries(container, `${dataFolder}/.`)) {
    const file = join(folder, entry.header.name);
    if (entry.header.type === 'file' && file.startsWith(folder + sep)) {
      mkdirSync(dirname(file), { recursive: true });
      await writeFile(file, entry as AsyncIterable<Uint8Array>);
    } else entry.resume();
  }
}

/** Returns a file or folder of a container as the entries of a tar archive. */
export async function readEntries(container: Docker.Container, path: string): Promise<Extract> {
  const entries = extract();
  const source = await container.getArchive({ path });
  source.on('error', (error) => entries.destroy(error)).pipe(entries as unknown as NodeJS.WritableStream);
  return entries;
}
