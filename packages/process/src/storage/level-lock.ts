/**
 * Finds out whether a process uses a data folder, without changing the folder. Only LevelDB can test its lock, and each attempt
 * to open a database replaces its files `LOG` and `LOG.old`. So the attempt uses an empty folder with a link to the lock.
 */
import { existsSync, linkSync, mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { ClassicLevel } from 'classic-level';

/** The folders that this process has opened. The system does not report a process's own lock, and the test would release it. */
const ownFolders = new Set<string>();

export function noteOpen(db: ClassicLevel): void {
  const folder = realpathSync(db.location);
  ownFolders.add(folder);
  db.once('closed', () => ownFolders.delete(folder));
}

export async function isInUse(folder: string, Level: typeof ClassicLevel): Promise<boolean> {
  if (ownFolders.has(realpathSync(folder))) return true;
  if (!existsSync(join(folder, 'LOCK'))) return false;
  let empty: string | undefined;
  try {
    empty = mkdtempSync(join(folder, 'lock-test-'));
    linkSync(join(folder, 'LOCK'), join(empty, 'LOCK'));
    return await isLocked(empty, Level);
  } catch {
    // The disk is full, or its file system has no links.
    return await isLocked(folder, Level);
  } finally {
    if (empty) rmSync(empty, { recursive: true, force: true });
  }
}

/** Opens the database with options that always fail after LevelDB has tested the lock. */
async function isLocked(folder: string, Level: typeof ClassicLevel): Promise<boolean> {
  const probe = new Level(folder, { createIfMissing: false, errorIfExists: true });
  return probe.open().then(
    () => false,
    (error) => error.cause?.code === 'LEVEL_LOCKED',
  );
}
