/** Writes a zip archive in memory. Stores the files without compression. */
import { type Zippable, zipSync } from 'fflate';

export interface ZippedFile {
  name: string;
  data: string | Buffer;
  modified?: Date;
  /** Unix file type and permissions. Default: a regular file that everyone can read. */
  mode?: number;
}

/** The zip format's number for Unix. With it, the upper 16 bits of a file's attributes are its mode. */
const unix = 3;

export function writeZip(files: readonly ZippedFile[]): Buffer {
  const entries: Zippable = {};
  for (const { name, data, modified = new Date(2026, 0, 1), mode = 0o100644 } of files)
    entries[name] = [Buffer.from(data), { mtime: modified, os: unix, attrs: mode << 16 }];
  return Buffer.from(zipSync(entries, { level: 0 }));
}
