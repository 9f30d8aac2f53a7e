/** Finds the compose file that Docker Compose would use, and recognizes its folder under another path. */
import { existsSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { composeNames } from '../compose/names.ts';

/** Returns the compose file of a folder, or else of its nearest parent that has one. `folder` is an absolute path. */
export function findComposeFile(folder: string): string | undefined {
  const file = composeNames.map((name) => join(folder, name)).find((path) => existsSync(path));
  return file ?? (dirname(folder) === folder ? undefined : findComposeFile(dirname(folder)));
}

/** Returns the same value for all paths of a folder, also with a link or another letter case. A missing folder has none. */
export function identifyFolder(path: string): string | undefined {
  try {
    const found = statSync(path, { bigint: true, throwIfNoEntry: false });
    // Some network drives give all files the number 0.
    return found && `${found.dev}:${found.ino || path}`;
  } catch {
    // The folder of another user cannot be read, but it may exist.
    return path;
  }
}
