/**
 * Restricts the imports of a submission to the framework and its own files. Also resolves `@weekend/…` from the repository,
 * because a submission can be in any folder.
 */

import { realpathSync } from 'node:fs';
import { isBuiltin, type RegisterHooksOptions } from 'node:module';
import { dirname, extname, relative, sep } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { displayPath, root } from '@weekend/system/paths';
import { completeSpecifier, loadStudentFile, moduleFormats } from '@weekend/workshop/loader/load-student-file';
import { problemText, RestrictionError } from '../problem-text.ts';

/** Returns the hooks for Node's module loader. They do not affect modules that are already loaded. */
export function restrictImports(submission: string, framework: readonly string[]): RegisterHooksOptions {
  const entry = pathToFileURL(submission).href;
  const submissionFiles = new Set([entry]);
  const isAllowed = importRuleOf(submission);

  return {
    resolve(specifier, context, next) {
      const { parentURL } = context;
      if (parentURL === undefined || !submissionFiles.has(parentURL)) return next(specifier, context);
      if (framework.includes(specifier)) return next(specifier, { ...context, parentURL: import.meta.url });
      let url = '';
      const found = checkImport(specifier, {
        importer: displayPath(fileURLToPath(parentURL)),
        framework,
        find(name) {
          url = next(name, context).url;
          return realpathSync(fileURLToPath(url));
        },
        isAllowed,
      });
      if ('problem' in found) throw new RestrictionError(found.problem);
      submissionFiles.add(url);
      return { url, shortCircuit: true };
    },
    load: (url, context, next) => (submissionFiles.has(url) ? loadStudentFile(url, context, next) : next(url, context)),
  };
}

interface ImportContext {
  /** The importing file, as messages show it. */
  readonly importer: string;
  readonly framework: readonly string[];
  /** Returns the real path of the file that a specifier names. Throws if it does not exist, or is a folder. */
  find(specifier: string): string;
  isAllowed(file: string): boolean;
}

export type ImportResult = { readonly file: string } | { readonly problem: string };

/** Checks an import that is not a package of the framework. The grader, the workbench and the site all use these rules. */
export function checkImport(specifier: string, { importer, framework, find, isAllowed }: ImportContext): ImportResult {
  const refuse = (why: string): ImportResult => ({
    problem: problemText('import', { file: importer, specifier, why, allowed: framework.join(', ') }),
  });
  if (isBuiltin(specifier)) return refuse(problemText('import-builtin'));
  if (!/^[./]|^file:/.test(specifier)) return refuse(problemText('import-package'));
  let file: string;
  try {
    file = find(specifier);
  } catch (error) {
    // A sandbox cannot resolve the path of a file that it may not read.
    if ((error as { code?: string }).code === 'ERR_ACCESS_DENIED')
      return refuse(problemText(extname(specifier) in moduleFormats ? 'import-outside' : 'import-format'));
    return refuse(explainMissingImport(specifier, (name) => isAllowed(find(name))));
  }
  if (!(extname(file) in moduleFormats)) return refuse(problemText('import-format'));
  return isAllowed(file) ? { file } : refuse(problemText('import-outside'));
}

/** Names the module that a bundler would find for a specifier, if there is one. `canImport` may throw for a missing file. */
export function explainMissingImport(specifier: string, canImport: (name: string) => boolean): string {
  for (const name of completeSpecifier(specifier)) {
    try {
      if (canImport(name)) return problemText('import-extension', { name });
    } catch {
      // The next name may exist.
    }
  }
  return problemText('import-missing');
}

/**
 * Returns the test for the files that a submission may import: those in its folder. A file below a stage may import from the whole
 * stage, as variants import the reference solution, and from outside the repository.
 */
function importRuleOf(submission: string): (file: string) => boolean {
  const [part, folder] = relative(root, submission).split(sep);
  // A hidden folder contains the copies of hand-ins.
  const isStage = (part === 'exercises' || part === 'solutions') && folder?.startsWith('.') === false;
  if (isStage) return (file) => !isInside(file, root) || isInside(file, `${root}${sep}${part}${sep}${folder}`);
  const home = realpathSync(dirname(submission));
  return (file) => isInside(file, home);
}

/** Both paths must be real, as `root` is. A sandbox cannot resolve the path of a folder that it may not read. */
function isInside(file: string, folder: string): boolean {
  return file.startsWith(folder + sep);
}
