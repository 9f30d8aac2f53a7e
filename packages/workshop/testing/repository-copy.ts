/** Copies the repository for tests of commands that change it. The copy has its own `.weekend` folder and cluster. */
import { cpSync, mkdirSync, readdirSync, realpathSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { onTestFinished } from 'vitest';
import { root } from '../src/paths.ts';

const ownScopes = ['@weekend', '@exercises', '@solutions'];

/** Returns the folder of the copy. It is deleted after the test. */
export function copyRepository(): string {
  const folder = claimFolder();
  const copy = (path: string) =>
    cpSync(join(root, path), join(folder, path), {
      recursive: true,
      verbatimSymlinks: true,
      filter: (from) => !['.results', '.turbo', '.vite'].includes(basename(from)),
    });
  for (const path of ['packages', 'exercises', 'solutions', 'package.json']) copy(path);
  mkdirSync(join(folder, 'node_modules'));
  // Links to our own packages are relative, so they lead to the copy. Other packages are linked to the original folder.
  for (const name of readdirSync(join(root, 'node_modules')))
    if (ownScopes.includes(name)) copy(join('node_modules', name));
    else symlinkSync(join(root, 'node_modules', name), join(folder, 'node_modules', name));
  return folder;
}

/** Creates a folder with the first free number. Node's compile cache finds a file by its path, so a random name would miss the cache. */
function claimFolder(number = 1): string {
  const folder = join(realpathSync(tmpdir()), `weekend-${number}-copy`);
  // Returns undefined if the folder exists.
  if (!mkdirSync(folder, { recursive: true, mode: 0o700 })) return claimFolder(number + 1);
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  return folder;
}
