/** Reads and replaces one source file. The file keeps its encoding, its line ends and its mode. */
import { hash } from 'node:crypto';
import {
  accessSync,
  chmodSync,
  constants,
  existsSync,
  linkSync,
  mkdirSync,
  readFileSync,
  rmSync,
  statSync,
} from 'node:fs';
import { dirname } from 'node:path';
import { renameWhenFree, replaceFile } from '@weekend/system/files/atomic-file';
import { decodeUnicode, unicodeEncodingOf } from '@weekend/workshop/loader/decode-unicode';
import { maxFileBytes } from './source-path.ts';
import type { DiskFile, WriteError } from './types.ts';

export class WriteRefused extends Error {
  readonly reason: WriteError;

  constructor(reason: WriteError) {
    super(reason);
    this.reason = reason;
  }
}

const lineEnd = /\r\n?|\n/g;

/** Returns only the beginning of a file that is too large to save. */
export function readSource(file: string): DiskFile {
  if (!existsSync(file)) return { text: '', version: '' };
  const bytes = readFileSync(file);
  const text = decodeUnicode(bytes.subarray(0, maxFileBytes)).replaceAll(lineEnd, '\n');
  return { text, version: hash('sha256', bytes) };
}

/** Replaces the file only if it still has `version`. If this function throws, the old file is whole. */
export function replaceSource(file: string, text: string, version: string): DiskFile {
  const stats = statSync(file, { throwIfNoEntry: false });
  const old = stats ? readFileSync(file) : Buffer.alloc(0);
  const oldText = decodeUnicode(old);
  const bytes = encodeLike(old, text.replaceAll(lineEnd, oldText.match(lineEnd)?.[0] ?? '\n'));
  if (Math.max(old.length, bytes.length) > maxFileBytes) throw new WriteRefused('too-large');
  if (!encodeLike(old, oldText).equals(old)) throw new WriteRefused('encoding');
  // A rename would also replace a read-only file.
  if (stats && (stats.mode & 0o222) === 0) throw new WriteRefused('read-only');
  if (stats) accessSync(file, constants.W_OK);

  const mode = (stats?.mode ?? 0o666) & 0o777;
  mkdirSync(dirname(file), { recursive: true });
  replaceFile(file, bytes, { mode, rename: (draft) => renameIfUnchanged(draft, file, version) });
  // The umask may have removed permissions.
  if (stats && statSync(file).mode !== stats.mode) chmodSync(file, mode);
  return { text, version: hash('sha256', bytes) };
}

/**
 * Other editors take no lock, so they can save between a check and a rename. This function therefore moves the old file aside,
 * and checks it afterwards. It links the draft, because a link fails if another editor has created the file again.
 */
function renameIfUnchanged(draft: string, file: string, version: string): void {
  const old = `${draft}.old`;
  if (existsSync(file)) renameWhenFree(file, old);
  try {
    linkOrRename(draft, file);
    if (existsSync(old) && readSource(old).version !== version) throw new WriteRefused('changed');
  } catch (error) {
    const hasNewerFile = (error as NodeJS.ErrnoException).code === 'EEXIST';
    if (!hasNewerFile && existsSync(old)) renameWhenFree(old, file);
    rmSync(old, { force: true });
    throw hasNewerFile ? new WriteRefused('changed') : error;
  }
  for (const each of [old, draft]) rmSync(each, { force: true });
}

/** Renames the draft on a disk without hard links, such as a shared folder of a VM. Each system has its own error code for that. */
function linkOrRename(draft: string, file: string): void {
  try {
    linkSync(draft, file);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EEXIST') throw error;
    renameWhenFree(draft, file);
  }
}

/** Encodes a text with the encoding and the byte-order mark of `old`. */
function encodeLike(old: Buffer, text: string): Buffer {
  const encoding = unicodeEncodingOf(old);
  const mark = /^(efbbbf|fffe|feff)/.test(old.toString('hex', 0, 3)) ? '\ufeff' : '';
  const bytes = Buffer.from(mark + text, encoding === 'utf-8' ? 'utf8' : 'utf16le');
  return encoding === 'utf-16be' ? bytes.swap16() : bytes;
}
