/** The root of the repository, and functions for paths. */
import { existsSync, realpathSync } from 'node:fs';
import { dirname, isAbsolute, join, relative, sep } from 'node:path';
import { fileURLToPath } from 'node:url';

export const root = join(dirname(fileURLToPath(import.meta.url)), '..', '..', '..');

/** Returns the path relative to the root if the file is in the repository, otherwise the absolute path. Always with `/`. */
export function displayPath(file: string): string {
  const inside = relative(root, file);
  const outside = inside.startsWith('..') || isAbsolute(inside);
  return outside ? file : inside.split(sep).join('/');
}

/** Returns whether the file belongs to the framework or the grader, not to a student. */
export function isFrameworkFile(file: string): boolean {
  return /^packages\/[^/]+\/src\//.test(displayPath(file));
}

/** Returns whether two paths lead to the same file. False if one does not exist. */
export function isSameFile(first: string, second: string): boolean {
  try {
    return realpathSync(first) === realpathSync(second);
  } catch {
    return false;
  }
}

/** Returns whether a path leads to the folder or to something in it. False if one does not exist. */
export const isInside = (path: string, folder: string): boolean =>
  existsSync(path) && existsSync(folder) && join(realpathSync(path), sep).startsWith(join(realpathSync(folder), sep));
