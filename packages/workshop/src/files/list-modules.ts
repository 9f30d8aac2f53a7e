/** Lists the modules in a stage's folder, also those that nothing imports yet. The progress, the watcher and the editor use this list. */
import { type Dirent, readdirSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';

/** A submission can be in any folder, also in a large one. */
const maxFolders = 50;

export const isModule = (name: string): boolean => /\.m?[jt]s$/.test(name);

/** Returns the sorted paths of the modules below `folder`, with `/`. Leaves out Vitest's files and hidden files, and enters no symbolic link. */
export function listModules(folder: string): string[] {
  const modules: string[] = [];
  const prefixes = [''];
  for (const prefix of prefixes)
    for (const entry of readEntries(join(folder, prefix))) {
      if (/^\.|\.test\.|^vitest\.config\.js$|^node_modules$/.test(entry.name)) continue;
      if (isModule(entry.name)) modules.push(prefix + entry.name);
      else if (entry.isDirectory() && prefixes.length < maxFolders) prefixes.push(`${prefix}${entry.name}/`);
    }
  return modules.sort();
}

/** Returns the other modules of the stage whose main file is `file`, as paths from its folder. */
export const listHelpers = (file: string): string[] =>
  listModules(dirname(file)).filter((path) => path !== basename(file));

/** Treats a missing or unreadable folder as empty, so that it does not hide the other files. */
function readEntries(folder: string): Dirent[] {
  try {
    return readdirSync(folder, { withFileTypes: true });
  } catch {
    return [];
  }
}
