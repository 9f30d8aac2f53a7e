/** Stores the endings that the student has finished, in `.weekend/endings.json`. */
import { join } from 'node:path';
import { tryReadJson, withLock, writeFileAtomic } from './atomic-file.ts';
import type { WorkspacePaths } from './workspace-paths.ts';

type Home = Pick<WorkspacePaths, 'home'>;

/** Returns the numbers of the stages whose ending is finished, and `vault`. A damaged file counts as empty. */
export function readEndings({ home }: Home): string[] {
  const endings = tryReadJson(fileOf(home));
  return Array.isArray(endings) ? endings.map(String) : [];
}

/** Returns false if the file cannot be written. The ending is then offered again. */
export function saveEnding(at: Home, ending: string): boolean {
  try {
    withLock(at.home, () =>
      writeFileAtomic(fileOf(at.home), `${JSON.stringify([...new Set([...readEndings(at), ending])])}\n`),
    );
    return true;
  } catch {
    return false;
  }
}

const fileOf = (home: string): string => join(home, 'endings.json');
