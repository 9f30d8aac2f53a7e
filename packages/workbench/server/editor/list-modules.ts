/** Finds the modules of a stage. */
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';

/** Returns the paths below `folder` that have the name of a module, without tests. Enters no symbolic link. */
export function listModules(folder: string): string[] {
  return (existsSync(folder) ? readdirSync(folder, { withFileTypes: true }) : []).flatMap((entry) => {
    const { name } = entry;
    if (/^\.|\.test\.|^node_modules$/.test(name)) return [];
    if (/\.m?[jt]s$/.test(name)) return [name];
    return entry.isDirectory() ? listModules(join(folder, name)).map((path) => `${name}/${path}`) : [];
  });
}
