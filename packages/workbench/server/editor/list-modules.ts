/** Finds the modules of a stage. */
import { type Dirent, readdirSync } from 'node:fs';
import { join } from 'node:path';

/** Returns the paths below `folder` that have the name of a module, without tests. Enters no symbolic link. */
export function listModules(folder: string): string[] {
  return readEntries(folder).flatMap((entry) => {
    const { name } = entry;
    if (/^\.|\.test\.|^node_modules$/.test(name)) return [];
    if (/\.m?[jt]s$/.test(name)) return [name];
    return entry.isDirectory() ? listModules(join(folder, name)).map((path) => `${name}/${path}`) : [];
  });
}

/** Treats a missing or unreadable folder as empty, so that it does not hide the other files. */
function readEntries(folder: string): Dirent[] {
  try {
    return readdirSync(folder, { withFileTypes: true });
  } catch {
    return [];
  }
}
