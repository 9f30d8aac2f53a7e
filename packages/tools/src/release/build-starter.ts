/**
 * Builds `create-raft-weekend`: the script, and the student's folder as one JSON file. npm would omit `.gitignore` and lockfiles
 * from a normal folder.
 */
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { listFilesBelow } from '@weekend/grading/list-folder';
import { root } from '@weekend/workshop/paths';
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

/** `into`: where the package is written. */
export async function buildStarter(into: string, { lockfile, writeFolder }: StarterOptions): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'weekend-release-'));
  try {
    await writeFolder(folder);
    if (lockfile) npm(folder, 'install', ...lockOnly);
    cpSync(join(root, 'packages/create'), into, {
      recursive: true,
      filter: (from) => !from.includes('node_modules'),
    });
    writeFileSync(join(into, 'folder.json.gz'), gzipSync(JSON.stringify(filesOf(folder)), { level: 9 }));
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/**
 * Returns the content of all files by their path, as Latin-1 text, which JSON preserves. Sorted, so that two builds are
 * identical.
 */
function filesOf(folder: string): Record<string, string> {
  return Object.fromEntries(listFilesBelow(folder).map((path) => [path, readFileSync(join(folder, path), 'latin1')]));
}
