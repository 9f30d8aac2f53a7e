/** Finds the modules that a module imports, directly or indirectly. */
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

/** Returns these files and all files that they import by a relative path. */
export function withImports(entries: readonly string[]): readonly string[] {
  const found = new Set(entries);
  // The loop also visits the files that it adds.
  for (const file of found) {
    const imports = readFileSync(file, 'utf8').matchAll(/from '(\.{1,2}\/[^']+)'/g);
    for (const [, path] of imports) found.add(join(dirname(file), path as string));
  }
  return [...found];
}
