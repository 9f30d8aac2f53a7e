/** Replaces files atomically, also if the disk is full or the power fails. Locks a folder during short changes. */

import {
  closeSync,
  existsSync,
  fsyncSync,
  mkdirSync,
  openSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { t } from '@weekend/messages/t';
import { parseJson } from '@weekend/protocol/json';
import { tryLock } from './file-lock.ts';

let drafts = 0;

/** Writes a file atomically. By default, only its owner can read it. Creates its folder if necessary. */
export function writeFileAtomic(file: string, text: string, mode = 0o600): void {
  mkdirSync(dirname(file), { recursive: true, mode: 0o700 });
  replaceFile(file, text, { mode });
}

interface ReplaceOptions {
  mode?: number;
  meanwhile?: () => void;
  rename?: (draft: string, file: string) => void;
}

/**
 * Writes a temporary file beside the file, then renames it. Readers see the old text or the new one, never a part. If writing
 * fails or `meanwhile` throws, the old file stays. The libraries write-file-atomic and atomically do not notice a partial write
 * on a full disk, and they change how the process handles signals.
 */
export function replaceFile(
  file: string,
  text: string | Uint8Array,
  { mode = 0o666, meanwhile, rename = renameWhenFree }: ReplaceOptions = {},
): void {
  // Ctrl-C can leave this file, and it can contain a secret. Git ignores `*.tmp`.
  const draft = `${file}.${process.pid}.${Date.now()}.${drafts++}.tmp`;
  try {
    writeFileSync(draft, text, { mode, flag: 'wx', flush: true });
    meanwhile?.();
    rename(draft, file);
  } catch (error) {
    rmSync(draft, { force: true });
    throw error;
  }
  syncFolder(dirname(file));
}

/** Renames a file to `earlier-N-NAME`, and returns this path. The name keeps its end, so Git still ignores a private file. */
export function moveAside(file: string, number = 1): string {
  const kept = join(dirname(file), `earlier-${number}-${basename(file)}`);
  if (existsSync(kept)) return moveAside(file, number + 1);
  renameWhenFree(file, kept);
  return kept;
}

/** Renames a file. On Windows, retries for a moment, because a virus scanner or an editor can have the file open. */
export function renameWhenFree(from: string, to: string): void {
  const giveUpAt = Date.now() + longestRenameMs;
  for (;;)
    try {
      renameSync(from, to);
      return;
    } catch (error) {
      const isInUse = ['EPERM', 'EACCES', 'EBUSY'].includes((error as NodeJS.ErrnoException).code ?? '');
      if (process.platform !== 'win32' || !isInUse || Date.now() > giveUpAt) throw error;
      Atomics.wait(wake, 0, 0, 20);
    }
}

/**
 * Syncs the folder, so that the rename survives a power failure. Some file systems do not support this. The file itself is
 * complete in any case.
 */
function syncFolder(folder: string): void {
  if (process.platform === 'win32') return;
  try {
    const descriptor = openSync(folder, 'r');
    try {
      fsyncSync(descriptor);
    } finally {
      closeSync(descriptor);
    }
  } catch {}
}

export function readTextIfExists(file: string): string | undefined {
  try {
    return readFileSync(file, 'utf8');
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
    throw error;
  }
}

/** Returns undefined if the file is missing, unreadable or not JSON. */
export const tryReadJson = (file: string): unknown => parseJson(tryRead(file));

export const toJson = (value: object): string => `${JSON.stringify(value, null, 2)}\n`;

export const writeJson = (file: string, value: object): void => writeFileAtomic(file, toJson(value));

/** The folders whose lock this process holds, so that `act` can call `withLock` too. */
const lockedFolders = new Set<string>();

/** Runs `act` while no other process holds the lock of this folder. `act` must be fast, because other processes wait for it. */
export function withLock<T>(folder: string, act: () => T): T {
  if (lockedFolders.has(folder)) return act();
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  const lock = join(folder, 'lock');
  const release = tryLock(lock, longestWaitMs);
  if (!release) throw new Error(t('lock-held', { lock, seconds: longestWaitMs / 1000 }));
  lockedFolders.add(folder);
  try {
    return act();
  } finally {
    lockedFolders.delete(folder);
    release();
  }
}

const wake = new Int32Array(new SharedArrayBuffer(4));
/** The process that holds the lock syncs files, and each sync can take seconds on a busy disk. */
const longestWaitMs = 30_000;
const longestRenameMs = 2_000;

/** Returns an empty text for a file that cannot be read. */
export function tryRead(file: string): string {
  try {
    return readFileSync(file, 'utf8');
  } catch {
    return '';
  }
}
