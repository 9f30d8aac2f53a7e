/**
 * Provides the packages that a stage or a code example may import. The page stores the packages that it has already loaded in
 * `globalThis[Symbol.for('weekend')]`, so that the student's modules use the same copy.
 */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { listFilesBelow } from '@weekend/grading/list-folder';
import { packages } from './packages.ts';
import { redirected, strip } from './strip.ts';

/** The packages that run in a browser. They use no Node.js APIs. */
export const inTheBrowser: readonly string[] = Object.keys(packages);

export interface Framework {
  /** Returns the address of a package such as `@weekend/raft`. */
  lead(name: string): string;
  /** Returns the module at the address of a package. `path` is the part after `/code/`. */
  text(path: string): string | undefined;
}

export function frameworkOf(root: string): Framework {
  const files = new Map<string, string>();
  const names = inTheBrowser.map((name) => basename(name));
  for (const name of names)
    for (const path of sourcesOf(root, name)) files.set(path, readFileSync(join(root, path), 'utf8'));
  const hash = createHash('sha256')
    .update(JSON.stringify([...files]))
    .digest('hex')
    .slice(0, 16);
  const home = `framework/${hash}`;
  const lead = (specifier: string) => {
    const name = specifier.replace(/^@weekend\//, '');
    return names.includes(name) ? `/code/${home}/${name}.js` : specifier;
  };

  return {
    lead,
    text(path) {
      if (!path.startsWith(`${home}/`)) return undefined;
      const rest = path.slice(home.length + 1);
      const name = rest.replace(/\.js$/, '');
      if (names.includes(name)) return shared(name, `/code/${home}/packages/${name}/src/index.ts`);
      const source = files.get(rest);
      const stripped = source === undefined ? undefined : strip(source);
      return stripped?.kind === 'module' ? redirected(stripped.text, stripped.imports, lead) : undefined;
    },
  };
}

/** Returns a module that exports the page's copy of a package, or loads a new copy if the page has none. */
function shared(name: string, own: string): string {
  const exported = Object.keys(packages[`@weekend/${name}`] as object);
  return [
    `const found = globalThis[Symbol.for('weekend')]?.['@weekend/${name}'] ?? (await import('${own}'));`,
    `export const { ${exported.join(', ')} } = found;`,
    '',
  ].join('\n');
}

const sourcesOf = (root: string, name: string): string[] =>
  listFilesBelow(join(root, 'packages', name, 'src'))
    .map((path) => `packages/${name}/src/${path}`)
    .filter((path) => path.endsWith('.ts') && !/[.](test|suite)[.]ts$/.test(path))
    .sort();
