/** Identifies the code of the tests. A stored result counts only for the tests that gave it. */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { listFilesBelow } from '@weekend/grading/list-folder';
import { root } from '@weekend/system/paths';

let testsHash: string | undefined;

/**
 * Returns the hash of the suites, of the packages that they use, and of the runner. It leaves out folders that cannot change a result,
 * such as the hints. A process computes it only once, so `watch` and the workbench notice an update after their restart.
 */
export function hashTests(): string {
  testsHash ??= fingerprintOf([...listOwnPackages('grading'), 'packages/runner'], ['texts', 'testing', 'bench']);
  return testsHash;
}

/** Returns a hash of all code in these folders, except in subfolders with a name in `skipped`. Paths are relative to the repository root. */
export function fingerprintOf(folders: readonly string[], skipped: readonly string[] = []): string {
  const hash = createHash('sha256');
  for (const file of folders.flatMap((folder) => codeBelow(join(root, folder), skipped)))
    hash.update(`\0${file.slice(root.length)}\0`).update(readFileSync(file));
  return hash.digest('hex').slice(0, 16);
}

const codeBelow = (folder: string, skipped: readonly string[]): string[] =>
  listFilesBelow(folder, ['node_modules', ...skipped])
    .filter((path) => path.endsWith('.ts') && !path.endsWith('.test.ts'))
    .map((path) => join(folder, path));

/** Returns the folder of one of our packages, and those of our packages that it needs. */
function listOwnPackages(name: string, folders: Set<string> = new Set()): string[] {
  folders.add(`packages/${name}`);
  const { dependencies = {} } = JSON.parse(readFileSync(join(root, 'packages', name, 'package.json'), 'utf8'));
  const own = Object.keys(dependencies).flatMap((each) => /^@weekend\/(.+)/.exec(each)?.[1] ?? []);
  for (const each of own) if (!folders.has(`packages/${each}`)) listOwnPackages(each, folders);
  return [...folders];
}
