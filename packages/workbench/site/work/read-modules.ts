/** Follows the imports of a stored file. The terminal's parser is too large for the site, so `started.test.ts` compares both rules. */

import { withoutComments } from '@weekend/workshop/code/tokens';
import type { Solution } from '@weekend/workshop/main-path';
import { join } from 'pathe';
import type { Entries } from './edit-times.ts';

/** Returns the modules that `main` imports from its folder or below, directly or through other modules. */
export function readModules(files: Entries, main: string): Solution['modules'] {
  const folder = main.replace(/[^/]*$/, '');
  const modules: Record<string, string> = {};
  const paths = new Set([main]);
  for (const path of paths) {
    const text = files[path];
    if (text === undefined || !path.startsWith(folder)) continue;
    if (path !== main) modules[path.slice(folder.length)] = text;

    for (const [specifier] of withoutComments(text).matchAll(/(?<=['"`])\.\.?\/[^'"`\n]+/g)) {
      // An incomplete path such as `./votes` does not load, but its module still belongs to the solution.
      const name = specifier.replace(/\.[jt]s$/, '');
      paths.add(join(path, '..', `${name}.ts`));
    }
  }
  return modules;
}
