/** Loads a student's file for Node.js. The grader and all commands use this function, so they accept the same files. */
import type { LoadHookSync } from 'node:module';
import { extname } from 'node:path';
import { fileURLToPath } from 'node:url';
import { decodeUnicode } from './decode-unicode.ts';

/** The module format by file extension. A student's file is always an ES module, whatever the nearest package.json says. */
export const moduleFormats: Readonly<Record<string, string>> = {
  '.ts': 'module-typescript',
  '.mts': 'module-typescript',
  '.js': 'module',
  '.mjs': 'module',
};

/** Returns the names that a bundler would try for a specifier. Node.js tries none of them. */
export function completeSpecifier(specifier: string): string[] {
  const stem = specifier.replace(/\.m?[jt]s$|\/$/, '');
  return [stem, `${stem}/index`].flatMap((each) => Object.keys(moduleFormats).map((ending) => each + ending));
}

export const loadStudentFile: LoadHookSync = (url, context, next) => {
  const format = moduleFormats[extname(fileURLToPath(url))];
  if (format === undefined) return next(url, context);
  // In a student's folder, another hook decrypts the references.
  const loaded = next(url, { ...context, format });
  return loaded.source instanceof Uint8Array ? { ...loaded, source: decodeUnicode(loaded.source) } : loaded;
};
