/** The few functions of Node's modules that the shared grading code imports. The build fails if it imports another one. */

export const performance: Performance = globalThis.performance;

/** The texts of the submissions, by their absolute paths. */
export const readableFiles: Map<string, string> = new Map();

export const readFileSync = (path: string): string => readableFiles.get(path) ?? '';

export const existsSync = (path: string): boolean => readableFiles.has(path);

export const realpathSync = (path: string): string => path;

export const isBuiltin = (specifier: string): boolean => specifier.startsWith('node:');

export const pathToFileURL = (path: string): { href: string } => ({ href: `file://${encodeURI(path)}` });

/** The site's own scripts count as a file of the framework, in a repository at `/course`. */
export const fileURLToPath = (url: string): string =>
  url.startsWith('file://') ? decodeURI(url.slice('file://'.length)) : '/course/packages/site/src/script.js';
