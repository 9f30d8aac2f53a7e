/** Lists folders without the files that Finder and Explorer add to them. */
import { type Dirent, readdirSync } from 'node:fs';
import { join } from 'node:path';

/** macOS writes a file `._NAME` beside each file on other disks and in archives. */
const systemFile = /^(\.DS_Store|\._.*|Thumbs\.db|desktop\.ini)$/i;

/** Returns the entries of a folder, sorted by name. */
export const listEntries = (folder: string | URL): Dirent[] =>
  readdirSync(folder, { withFileTypes: true })
    .filter(({ name }) => !systemFile.test(name))
    .sort((a, b) => (a.name < b.name ? -1 : 1));

/** Returns the sorted names in a folder. */
export const listFolder = (folder: string | URL): string[] => listEntries(folder).map(({ name }) => name);

/** Returns the relative paths of all files below a folder, with `/` on all systems. Leaves out symbolic links, and the folders named in `skipped`. */
export const listFilesBelow = (folder: string, skipped: readonly string[] = []): string[] =>
  listEntries(folder).flatMap((entry) => {
    if (entry.isFile()) return [entry.name];
    if (!entry.isDirectory() || skipped.includes(entry.name)) return [];
    return listFilesBelow(join(folder, entry.name), skipped).map((path) => `${entry.name}/${path}`);
  });
