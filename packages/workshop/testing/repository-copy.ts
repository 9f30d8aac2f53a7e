/** Copies the repository for tests of commands that change it. The copy has its own `.weekend` folder and cluster. */
import { randomUUID } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, renameSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '@weekend/system/paths';
import { onTestFinished } from 'vitest';
import { claimFolder } from './claim-folder.ts';
import { mirror } from './mirror.ts';

const ownScopes = ['@weekend', '@exercises', '@solutions'];

/** During one run of `npm test`, the used copies of these folders wait in `spares`. A later test restores one instead of copying it. */
const largeFolders = ['packages', 'solutions'];
const spares = process.env.WEEKEND_TEST_SPARES;

/** Returns the folder of the copy. It is deleted after the test. */
export function copyRepository(folder = claimFolder()): string {
  onTestFinished(() => {
    for (const name of largeFolders) keepSpare(folder, name);
    rmSync(folder, { recursive: true, force: true });
  });
  for (const name of largeFolders) takeSpare(folder, name);
  const copy = (path: string): void => mirror(join(root, path), join(folder, path), ['.results', '.turbo', '.vite']);
  for (const path of [...largeFolders, 'exercises', 'package.json']) copy(path);
  mkdirSync(join(folder, 'node_modules'));
  // Links to our own packages are relative, so they lead to the copy. Other packages are linked to the original folder.
  // The class grader's sandbox imports @exodus/bytes, and may not follow a link out of the copy.
  for (const name of readdirSync(join(root, 'node_modules')))
    if (ownScopes.includes(name) || name === '@exodus') copy(join('node_modules', name));
    else symlinkSync(join(root, 'node_modules', name), join(folder, 'node_modules', name));
  return folder;
}

/**
 * Returns a copy that the test can import. All such copies of one process have the same path, because the stage loader of the
 * first copy stays active, and redirects the imports of any other copy to its own folder.
 */
export const copyForImports = (): string => copyRepository(claimFolder(process.pid));

/** Moves the folder `name` of a finished test to the spares. */
function keepSpare(copy: string, name: string): void {
  if (spares === undefined) return;
  mkdirSync(join(spares, name), { recursive: true });
  moveIfExists(join(copy, name), join(spares, name, randomUUID()));
}

/** Moves a spare into the copy, if there is one. Another worker can take the same spare first. */
function takeSpare(copy: string, name: string): void {
  if (spares === undefined || !existsSync(join(spares, name))) return;
  for (const spare of readdirSync(join(spares, name)))
    if (moveIfExists(join(spares, name, spare), join(copy, name))) return;
}

function moveIfExists(from: string, to: string): boolean {
  try {
    renameSync(from, to);
    return true;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return false;
    throw error;
  }
}
