/** Copies the repository for tests of commands that change it. The copy has its own `.weekend` folder and cluster. */
import { cpSync, mkdirSync, readdirSync, rmSync, symlinkSync } from 'node:fs';
import { basename, join } from 'node:path';
import { root } from '@weekend/system/paths';
import { onTestFinished } from 'vitest';
import { claimFolder } from './claim-folder.ts';

const ownScopes = ['@weekend', '@exercises', '@solutions'];

/** Returns the folder of the copy. It is deleted after the test. */
export function copyRepository(folder = claimFolder()): string {
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const copy = (path: string) =>
    cpSync(join(root, path), join(folder, path), {
      recursive: true,
      verbatimSymlinks: true,
      filter: (from) => !['.results', '.turbo', '.vite'].includes(basename(from)),
    });
  for (const path of ['packages', 'exercises', 'solutions', 'package.json']) copy(path);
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
