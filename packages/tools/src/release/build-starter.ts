/**
 * Builds `create-raft-weekend`: the script, and the student's folder as one JSON file. npm would omit `.gitignore` and lockfiles
 * from a normal folder.
 */
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { brotliCompressSync, constants } from 'node:zlib';
import { listFilesBelow } from '@weekend/grading/list-folder';
import { createTempFolder } from '@weekend/system/files/temp-folder';
import { root } from '@weekend/system/paths';
import { npm } from './npm.ts';

export interface StarterOptions {
  /** Whether to add a lockfile with exact versions. Needs the network. */
  lockfile: boolean;
  /** Writes the student's folder. */
  writeFolder(folder: string): Promise<void>;
}

const lockOnly = [
  '--package-lock-only',
  '--prefer-offline',
  '--ignore-scripts',
  '--no-audit',
  '--no-fund',
  '--omit-lockfile-registry-resolved',
];

/** The large window finds text that the pages repeat from the sources. A higher quality takes much longer. */
const compression = { params: { [constants.BROTLI_PARAM_QUALITY]: 7, [constants.BROTLI_PARAM_LGWIN]: 24 } };

/** `into`: where the package is written. */
export async function buildStarter(into: string, { lockfile, writeFolder }: StarterOptions): Promise<void> {
  using folder = createTempFolder('weekend-release-');
  await writeFolder(folder.path);
  if (lockfile) npm(folder.path, 'install', ...lockOnly);
  cpSync(join(root, 'packages/create'), into, {
    recursive: true,
    filter: (from) => !from.includes('node_modules'),
  });
  writeFileSync(join(into, 'folder.json.br'), brotliCompressSync(JSON.stringify(filesOf(folder.path)), compression));
}

/**
 * Returns the content of all files by their path, as Latin-1 text, which JSON preserves. Sorted, so that two builds are
 * identical.
 */
function filesOf(folder: string): Record<string, string> {
  return Object.fromEntries(listFilesBelow(folder).map((path) => [path, readFileSync(join(folder, path), 'latin1')]));
}
