/** Records which version of the student's files a node process has loaded, in `code.json` in the node's folder. */
import { hash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseJson } from '@weekend/protocol/json';
import { readTextIfExists, writeFileAtomic } from '@weekend/system/files/atomic-file';
import { type LoadedCode, listOwnModules } from '../config/loaded-files.ts';

export function saveCodeHashes(folder: string, code: LoadedCode): void {
  const hashes = Object.fromEntries(listOwnModules(code).map((file) => [file, hashFile(file)]));
  writeFileAtomic(join(folder, 'code.json'), JSON.stringify(hashes));
}

/** Returns the files that have changed since `saveCodeHashes`. A node of an earlier release has no hashes. */
export function listChangedSinceStart(folder: string): string[] {
  const hashes = Object.entries(parseJson(readTextIfExists(join(folder, 'code.json')) ?? '') ?? {});
  // A file that cannot be read now is not known to differ.
  return hashes.filter(([file, saved]) => (hashFile(file) ?? saved) !== saved).map(([file]) => file);
}

function hashFile(file: string): string | undefined {
  try {
    return hash('sha256', readFileSync(file));
  } catch {
    return undefined;
  }
}
