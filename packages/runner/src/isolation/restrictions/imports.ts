/**
 * Restricts the imports of a submission to the framework and its own files. Also resolves `@weekend/…` from the repository,
 * because a submission can be in any folder.
 */

import { realpathSync } from 'node:fs';
import { isBuiltin, type RegisterHooksOptions } from 'node:module';
import { dirname, extname, relative, sep } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { displayPath, root } from '@weekend/workshop/paths';
import { problemText, RestrictionError } from '../problem-text.ts';

/** The module format by file extension. A student's file is always an ES module, whatever the nearest package.json says. */
const formats: Record<string, string> = {
  '.ts': 'module-typescript',
  '.mts': 'module-typescript',
  '.js': 'module',
  '.mjs': 'module',
};

/** Returns the hooks for Node's module loader. They do not affect modules that are already loaded. */
export function restrictImports(submission: string, framework: readonly string[]): RegisterHooksOptions {
  const entry = pathToFileURL(submission).href;
  const submissionFiles = new Set([entry]);
  const submissionFolder = homeOf(submission);

  return {
    resolve(specifier, context, next) {
      const { parentURL } = context;
      if (parentURL === undefined || !submissionFiles.has(parentURL)) return next(specifier, context);
      if (framework.includes(specifier)) return next(specifier, { ...context, parentURL: import.meta.url });
      const found = own(specifier, () => next(specifier, context).url, submissionFolder);
      if ('why' in found) throw new RestrictionError(importError(specifier, parentURL, found.why, framework));
      submissionFiles.add(found.url);
      return { url: found.url, shortCircuit: true };
    },
    load(url, context, next) {
      const format = submissionFiles.has(url) ? formats[extname(fileURLToPath(url))] : undefined;
      if (format === undefined) return next(url, context);
      // In a student's folder, another hook decrypts the references.
      const loaded = next(url, { ...context, format });
      return { ...loaded, source: String(loaded.source).replace(/^\uFEFF/, '') };
    },
  };
}

/** Returns the URL of a file that the student can import, or the reason why not. */
function own(specifier: string, find: () => string, submissionFolder: string): { url: string } | { why: string } {
  if (isBuiltin(specifier)) return { why: problemText('import-builtin') };
  if (!/^[./]|^file:/.test(specifier)) return { why: problemText('import-package') };
  let url: string;
  try {
    url = find();
  } catch {
    if (!/^\.js$|^$/.test(extname(specifier))) return { why: problemText('import-missing') };
    return { why: problemText('import-extension', { name: `${specifier.replace(/\.js$/, '')}.ts` }) };
  }
  const file = realpathSync(fileURLToPath(url));
  if (!(extname(file) in formats)) return { why: problemText('import-format') };
  const ofTheRepository = isInside(file, root);
  return ofTheRepository && !isInside(file, submissionFolder) ? { why: problemText('import-outside') } : { url };
}

function importError(specifier: string, importer: string, why: string, framework: readonly string[]): string {
  const file = displayPath(fileURLToPath(importer));
  return problemText('import', { file, specifier, why, allowed: framework.join(', ') });
}

/**
 * Returns the folder whose files the submission may import. For a file below a stage, this is the stage's folder, so that
 * variants can import the reference solution.
 */
function homeOf(submission: string): string {
  const [part, folder] = relative(realpathSync(root), submission).split(sep);
  const isStage = (part === 'exercises' || part === 'solutions') && folder !== undefined;
  return isStage ? `${realpathSync(root)}${sep}${part}${sep}${folder}` : dirname(submission);
}

function isInside(file: string, folder: string): boolean {
  return file.startsWith(realpathSync(folder) + sep);
}
