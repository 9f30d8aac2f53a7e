/** Restricts the current thread. Afterwards, a submission can only import the framework and its own files. */
import { registerHooks } from 'node:module';
import { pathToFileURL } from 'node:url';
import { format, inspect } from 'node:util';
import { runInNewContext } from 'node:vm';
import { writeAll } from '../write-all.ts';
import { deepFreeze } from './deep-freeze.ts';
import { removeGlobals } from './globals.ts';
import { restrictImports } from './imports.ts';

export interface Restrictions {
  /** The absolute path of the submission, with links resolved. */
  file: string;
  /** The packages that it can import. */
  imports: readonly string[];
  /** Other submissions in the same thread. Each has its own restrictions. */
  others?: readonly string[];
}

/** Applies the restrictions. Call this once, after loading all other modules and before loading the submission. */
export async function applyRestrictions({ file, imports, others = [] }: Restrictions): Promise<void> {
  for (const name of imports) deepFreeze(await import(name));
  for (const each of [file, ...others]) registerHooks(restrictImports(each, imports));
  const stdout = 1;
  removeGlobals(runInNewContext('Object.getOwnPropertyNames(globalThis)'), {
    format,
    inspect: (value, depth) => inspect(value, { depth, customInspect: false }),
    write: (text) => writeAll(stdout, text),
  });
}

/** Returns the URL of a module that applies these restrictions to the importing thread. */
export const toModuleUrl = (restrictions: Restrictions): string =>
  addRestrictions(new URL('./restrict-thread.ts', import.meta.url), restrictions);

/** Returns the URL of a module that restricts only the imports of the submission. */
export const toImportRulesUrl = (restrictions: Restrictions): string =>
  addRestrictions(new URL('./restrict-imports.ts', import.meta.url), restrictions);

function addRestrictions(url: URL, { file, imports }: Restrictions): string {
  url.searchParams.set('file', file);
  for (const name of imports) url.searchParams.append('import', name);
  return url.href;
}

/** Reads the restrictions from a URL of `toModuleUrl`. */
export function parseModuleUrl(url: string): Restrictions {
  const { searchParams } = new URL(url);
  return { file: searchParams.get('file') ?? '', imports: searchParams.getAll('import') };
}

export const toFileUrl = (file: string): string => pathToFileURL(file).href;
