/** A solution is a stage's main file and all modules that it imports, directly or through other modules. */
import { readFileSync, statSync } from 'node:fs';
import { dirname, join, posix, resolve, sep } from 'node:path';
import { decodeUnicode } from '../loader/decode-unicode.ts';
import type { Solution } from '../main-path.ts';
import { relativeImports } from '../parse-source.ts';

/** The texts of the imported modules, by their paths from the main file's folder, with `/`. */
export type Modules = Record<string, string>;

/**
 * Yields the path of each module that the file `main` imports from its folder or below, relative to this folder. Calls `textOf`
 * only after it has yielded the path, so the caller can read the module from a disk or from an archive in between.
 */
export function* followImports(
  main: string,
  text: string,
  textOf: (path: string) => string | undefined,
): Generator<string> {
  const name = posix.basename(main);
  const folder = main.slice(0, -name.length);
  const paths = new Set([name]);
  for (const path of paths) {
    if (path !== name) yield path;
    for (const specifier of relativeImports(path === name ? text : (textOf(path) ?? ''))) {
      const target = posix.join(folder, posix.dirname(path), specifier);
      if (target.startsWith(folder)) paths.add(target.slice(folder.length));
    }
  }
}

/** Reads the modules of the main file `file`, which contains `text`. */
export function readModules(file: string, text: string = readSource(file) ?? ''): Modules {
  const modules: Modules = {};
  for (const path of followImports(resolve(file).replaceAll(sep, '/'), text, (each) => modules[each])) {
    const source = readSource(join(dirname(file), path));
    if (source !== undefined) modules[path] = source;
  }
  return modules;
}

/** Reads the main file `file` and its modules. */
export function readSolution(file: string): Solution {
  const text = readSource(file) ?? '';
  return { text, modules: readModules(file, text) };
}

/** Returns undefined for a file that cannot be read, because the grade reports that. */
export function readSource(file: string): string | undefined {
  try {
    return statSync(file).isFile() ? decodeUnicode(readFileSync(file)) : undefined;
  } catch {
    return undefined;
  }
}
