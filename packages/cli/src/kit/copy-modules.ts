/** Copies the third-party packages that a kit needs from the `node_modules` of this repository. Needs no network. */
import { cpSync, existsSync } from 'node:fs';
import { basename, dirname, join, relative } from 'node:path';
import { listFolder } from '@weekend/grading/list-folder';
import { root } from '@weekend/system/paths';
import { readManifest } from '../student-folder/package-json.ts';

/** Copies the packages to the same paths as in the repository. `kit`: the student's folder. */
export function copyModules(kit: string): void {
  const copied = new Set<string>();
  const queue = listFolder(join(kit, 'packages')).map((name) => ({
    folder: join(root, 'packages', name),
    names: Object.keys(readManifest(join(kit, 'packages', name)).dependencies ?? {}),
  }));
  for (let next = queue.pop(); next; next = queue.pop())
    for (const name of next.names.filter((each) => !each.startsWith('@weekend/'))) {
      const folder = findModule(name, next.folder);
      if (folder === undefined || copied.has(folder)) continue;
      copied.add(folder);
      cpSync(folder, join(kit, relative(root, folder)), { recursive: true, filter: isNeeded });
      const { dependencies, optionalDependencies } = readManifest(folder);
      queue.push({ folder, names: Object.keys({ ...dependencies, ...optionalDependencies }) });
    }
}

/** A folder `.bin` contains links, whose copies would lead into this repository. */
const isNeeded = (path: string): boolean => !path.endsWith('.map') && basename(path) !== '.bin';

/** Finds a package like Node.js does. Returns `undefined` for an optional package that is not installed. */
function findModule(name: string, from: string): string | undefined {
  const folder = join(from, 'node_modules', name);
  if (existsSync(folder)) return folder;
  return from === root ? undefined : findModule(name, dirname(from));
}
