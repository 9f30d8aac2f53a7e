/**
 * Locks files on Linux, macOS and Windows. The operating system releases a lock when its process ends, also after a crash.
 * Node has no API for such locks, so the file is an empty SQLite database. On a file system without locks, locking always succeeds.
 */
import { existsSync, writeFileSync } from 'node:fs';
import { DatabaseSync } from 'node:sqlite';

/** SQLite's error codes. */
const busy = 5;
const notADatabase = 26;

/** Keeps the garbage collector from releasing locks. */
const heldLocks = new Set<DatabaseSync>();

/** Returns the function that releases the lock, or `undefined` if the file is still locked after `waitMs`. */
export function tryLock(file: string, waitMs = 20): (() => void) | undefined {
  if (!existsSync(file)) writeFileSync(file, '', { mode: 0o600, flag: 'a' });
  const database = new DatabaseSync(file, { timeout: waitMs });
  const release = (): void => {
    heldLocks.delete(database);
    database.close();
  };
  try {
    database.exec('PRAGMA journal_mode = MEMORY; BEGIN EXCLUSIVE');
  } catch (error) {
    const code = codeOf(error);
    if (code === busy || code === notADatabase) release();
    if (code === busy) return undefined;
    if (code === notADatabase) throw new Error(`the lock file ${file} is not empty`);
  }
  heldLocks.add(database);
  return release;
}

/** Returns whether a process holds the lock. Any number of processes can check this at the same time. */
export function isLocked(file: string): boolean {
  let database: DatabaseSync | undefined;
  try {
    database = new DatabaseSync(file, { readOnly: true });
    database.exec('PRAGMA schema_version');
    return false;
  } catch (error) {
    return codeOf(error) === busy;
  } finally {
    database?.close();
  }
}

const codeOf = (error: unknown): number | undefined => (error as { errcode?: number }).errcode;
