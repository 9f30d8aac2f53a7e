/** Makes a used copy of a folder equal to its original. This is several times faster than deleting it and copying it again. */
import { cpSync, lstatSync, readdirSync, readlinkSync, rmSync, type Stats } from 'node:fs';
import { basename, join } from 'node:path';

/** Makes `to` a copy of `from`, without the entries that have one of the names `leftOut`. Keeps the times of the files. */
export function mirror(from: string, to: string, leftOut: readonly string[] = []): void {
  const original = lstatSync(from);
  if (!isReusable(from, to, original)) {
    rmSync(to, { recursive: true, force: true });
    const filter = (path: string): boolean => !leftOut.includes(basename(path));
    cpSync(from, to, { recursive: true, verbatimSymlinks: true, preserveTimestamps: true, filter });
    return;
  }
  if (!original.isDirectory()) return;

  const names = new Set(readdirSync(from).filter((name) => !leftOut.includes(name)));
  for (const name of readdirSync(to)) if (!names.has(name)) rmSync(join(to, name), { recursive: true });
  for (const name of names) mirror(join(from, name), join(to, name), leftOut);
}

/** Returns whether `to` is a folder like `from`, a link with the same target, or a file with the same size and time. */
function isReusable(from: string, to: string, original: Stats): boolean {
  const copy = lstatSync(to, { throwIfNoEntry: false });
  // The mode includes the kind of the entry.
  if (copy?.mode !== original.mode) return false;
  if (original.isDirectory()) return true;
  if (original.isSymbolicLink()) return readlinkSync(from) === readlinkSync(to);
  // A copied time is rounded to milliseconds.
  return copy.size === original.size && Math.abs(copy.mtimeMs - original.mtimeMs) <= 1;
}
