/** Lists the files below a folder. Reports symbolic links but does not follow them. */
import type { Dirent } from 'node:fs';
import { lstat, readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { type Entry, maxEntries, tooManyFiles } from './entry.ts';
import { isGeneratedPath } from './file-names.ts';

export async function entriesOfFolder(root: string): Promise<Entry[]> {
  const entries: Entry[] = [];
  const folders = [''];
  for (let folder = folders.pop(); folder !== undefined; folder = folders.pop()) {
    for (const item of await readdir(join(root, folder), { withFileTypes: true })) {
      const path = folder === '' ? item.name : `${folder}/${item.name}`;
      if (!item.isDirectory()) entries.push(await entryOfFile(join(root, path), path, item));
      else if (!isGeneratedPath(`${item.name}/`)) folders.push(path);
      if (entries.length > maxEntries) throw tooManyFiles(maxEntries);
    }
  }
  return entries;
}

/** `path`: the file's path in the submission. */
export async function entryOfFile(
  file: string,
  path: string,
  type: Pick<Dirent, 'isFile' | 'isSymbolicLink'>,
): Promise<Entry> {
  if (!type.isFile()) {
    const kind = type.isSymbolicLink() ? 'link' : 'other';
    return { path, kind, bytes: 0, read: () => readFile(file) };
  }
  const { size, mtime } = await lstat(file);
  return { path, kind: 'file', bytes: size, modified: mtime, onDisk: file, read: () => readFile(file) };
}
