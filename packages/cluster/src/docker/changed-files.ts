/** Compares the student's files with their copies in containers. */
import { readFile } from 'node:fs/promises';
import { buffer } from 'node:stream/consumers';
import { ignoreNotFound } from '@weekend/system/docker/errors';
import { displayPath } from '@weekend/system/paths';
import type Docker from 'dockerode';
import { type LoadedCode, listOwnModules } from '../config/loaded-files.ts';
import { pathInside } from '../container.ts';
import { readEntries } from './copy-data.ts';

export interface ContainerCode extends LoadedCode {
  container: Docker.Container;
  imageId: string;
}

export async function listChangedCopies(nodes: readonly ContainerCode[]): Promise<string[]> {
  const changed: string[] = [];
  const onePerCode = new Map(nodes.map((node) => [JSON.stringify([node.imageId, node.lineup]), node]));
  // A file that cannot be read now is not known to differ.
  for (const node of onePerCode.values())
    for (const file of listOwnModules(node)) if (await isChanged(node, file).catch(() => false)) changed.push(file);
  return changed;
}

/** By container and file. A copy never changes, and the Cluster page compares the files again and again. */
const knownCopies = new Map<string, Buffer | undefined>();

/** Returns false for a new file, because the node does not run it. */
async function isChanged(node: ContainerCode, file: string): Promise<boolean> {
  const key = `${node.container.id} ${file}`;
  if (!knownCopies.has(key)) knownCopies.set(key, await readCopy(node, file).catch(ignoreNotFound));
  return knownCopies.get(key)?.equals(await readFile(file)) === false;
}

async function readCopy({ container }: ContainerCode, file: string): Promise<Buffer | undefined> {
  let copy: Buffer | undefined;
  for await (const entry of await readEntries(container, pathInside(displayPath(file)))) {
    if (entry.header.type === 'file') copy = await buffer(entry as AsyncIterable<Uint8Array>);
    else entry.resume();
  }
  return copy;
}
