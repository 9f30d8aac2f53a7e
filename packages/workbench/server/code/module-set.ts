/**
 * Reads a file and all files of its stage that it imports. Removes the types, checks the imports, and calculates a hash of the
 * contents.
 */

import { createHash } from 'node:crypto';
import { readFileSync, realpathSync, statSync } from 'node:fs';
import { basename, dirname, join, relative, resolve, sep } from 'node:path';
import { inEnglish } from '@weekend/runner/isolation/problem-text';
import { checkImport, type ImportResult } from '@weekend/runner/isolation/restrictions/imports';
import { unseal } from '@weekend/sealed/file';
import { decodeUnicode } from '@weekend/workshop/loader/decode-unicode';
import type { CodeProblem } from '../http-types.ts';
import { packageModule, packages } from './packages.ts';
import { redirected, strip } from './strip.ts';

/** Modules that share the address prefix `/code/HASH/`. */
export interface ModuleSet {
  hash: string;
  /** Returns a module by its path from the repository's root. */
  text(path: string): string | undefined;
}

export interface ImportRules {
  /** The root folder of the repository. */
  root: string;
  /** The folder of the stage, as a path from the repository's root. A module may import only files in this folder. */
  home: string;
  /** The framework packages that a module may import. */
  framework: readonly string[];
}

/** Changes when a package gains or loses an export. */
export const packagesHash: string = hashOf(Object.keys(packages).map((name) => [name, packageModule(name)]));

/** Returns the address from which a browser loads a framework package. */
export const packageUrl = (name: string): string => `/code/framework/${packagesHash}/${basename(name)}.js`;

/** `files` contains all files that were read, even if one of them is invalid, so that they can be watched for changes. */
export type ReadModules = { files: readonly string[] } & (
  | { kind: 'taken'; moduleSet: ModuleSet }
  | { kind: 'wrong'; problem: CodeProblem }
);

/** The maximum length of a file. Compiling a longer one would block the workbench for seconds. */
const maxCharacters = 2_000_000;

/** Reads `entry` and its imports. `entry` is a path from the repository's root. */
export function readModules(entry: string, importRules: ImportRules): ReadModules {
  const files = new Map<string, string>();
  const waiting = [entry];
  for (let path = waiting.pop(); path !== undefined; path = waiting.pop()) {
    const read = readModule(path, importRules);
    if (read.kind === 'wrong') return { kind: 'wrong', problem: read.problem, files: [...files.keys(), path] };
    files.set(path, read.text);
    waiting.push(...read.siblings.filter((sibling) => !files.has(sibling)));
  }
  return {
    kind: 'taken',
    files: [...files.keys()],
    moduleSet: { hash: hashOf(files), text: (path) => files.get(path) },
  };
}

type ReadModule =
  { kind: 'module'; text: string; siblings: readonly string[] } | { kind: 'wrong'; problem: CodeProblem };

function readModule(path: string, importRules: ImportRules): ReadModule {
  let source: string;
  try {
    source = unseal(decodeUnicode(readFileSync(join(importRules.root, path))));
  } catch {
    return wrongIn(path, `${path} can not be read; wanted a TypeScript or JavaScript module`);
  }
  return moduleOf(path, source, importRules);
}

const wrongIn = (file: string, message: string, line = 1, column = 1): ReadModule => ({
  kind: 'wrong',
  problem: {
    message: inEnglish(message),
    ...(inEnglish(message) !== message && { encoded: message }),
    file,
    line,
    column,
  },
});

/** Returns one file as a browser module, and the files that it imports. */
export function moduleOf(path: string, source: string, importRules: ImportRules): ReadModule {
  const wrong = (message: string, line: number, column: number) => wrongIn(path, message, line, column);
  if (source.length > maxCharacters)
    return wrong(`${path} has ${source.length} characters. Expected: at most ${maxCharacters}`, 1, 1);
  const stripped = strip(source);
  if (stripped.kind === 'wrong') return wrong(stripped.message, stripped.line, stripped.column);

  const siblings: string[] = [];
  for (const each of stripped.imports) {
    if (importRules.framework.includes(each.specifier)) continue;
    const found = findSibling(each.specifier, path, importRules);
    if ('problem' in found) return wrong(found.problem, each.line, each.column);
    siblings.push(relative(realpathSync(importRules.root), found.file).split(sep).join('/'));
  }
  const lead = (specifier: string) => (importRules.framework.includes(specifier) ? packageUrl(specifier) : specifier);
  return { kind: 'module', text: redirected(stripped.text, stripped.imports, lead), siblings };
}

/** Applies the import rules of a grade. A browser can load only files in the stage's folder. */
function findSibling(specifier: string, importer: string, { root, home, framework }: ImportRules): ImportResult {
  return checkImport(specifier, {
    importer,
    framework,
    find(name) {
      const file = realpathSync(resolve(root, dirname(importer), name));
      if (statSync(file).isDirectory()) throw new Error(`${file} is a folder`);
      return file;
    },
    isAllowed: (found) => found.startsWith(realpathSync(join(root, home)) + sep) && specifier.startsWith('.'),
  });
}

export function hashOf(files: Iterable<readonly [path: string, text: string | Uint8Array]>): string {
  const hash = createHash('sha256');
  for (const [path, text] of [...files].sort()) hash.update(`${path}\0${text}\0`);
  return hash.digest('hex').slice(0, 16);
}
