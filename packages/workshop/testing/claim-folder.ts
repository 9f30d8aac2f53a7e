/** Chooses the temporary folder for a copy of the repository. */
import { mkdirSync, realpathSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** Creates a folder with the first free number. Node's compile cache finds a file by its path, so a random name would miss the cache. */
export function claimFolder(number = 1): string {
  const folder = join(realpathSync(tmpdir()), `weekend-${number}-copy`);
  // Returns undefined if the folder exists.
  if (!mkdirSync(folder, { recursive: true, mode: 0o700 })) return claimFolder(number + 1);
  return folder;
}
