/** Lets a copy of the repository generate a compose file, and build its image. */
import { copyFileSync, cpSync, lstatSync, readFileSync, unlinkSync } from 'node:fs';
import { join } from 'node:path';
import { readIgnore } from '@weekend/cluster/docker/context';
import { root } from '@weekend/system/paths';

export function prepareForCompose(folder: string): void {
  for (const file of ['generate-compose.ts', '.dockerignore']) copyFileSync(join(root, file), join(folder, file));
  // The copy has links to these packages, which Docker's own build does not follow.
  for (const path of readIgnore(readFileSync(join(root, '.dockerignore'), 'utf8')).included) {
    if (!lstatSync(join(folder, path), { throwIfNoEntry: false })?.isSymbolicLink()) continue;
    unlinkSync(join(folder, path));
    cpSync(join(root, path), join(folder, path), { recursive: true });
  }
}
