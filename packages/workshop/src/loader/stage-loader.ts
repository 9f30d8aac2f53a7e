/**
 * Lets this thread import a stage's file as the grader does: from any folder, always as an ES module, and also in UTF-16.
 * The image of a node contains this folder without the rest of the package, so it imports nothing else.
 */
import { registerHooks } from 'node:module';
import { loadStudentFile } from './load-student-file.ts';

const packagesUrl = new URL('../../../', import.meta.url).href;

const isStudentFile = (url = ''): boolean =>
  url.startsWith('file:') && !url.startsWith(packagesUrl) && !url.includes('/node_modules/');

registerHooks({
  resolve(specifier, context, next) {
    // A file in another copy of the workshop also gets the packages of this one.
    const needsFramework = specifier.startsWith('@weekend/') && isStudentFile(context.parentURL);
    return next(specifier, needsFramework ? { ...context, parentURL: import.meta.url } : context);
  },
  load(url, context, next) {
    const isImported = [...context.conditions].includes('import');
    return isImported && isStudentFile(url) ? loadStudentFile(url, context, next) : next(url, context);
  },
});
