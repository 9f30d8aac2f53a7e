/** Stores the endings that the student has finished or skipped, in `.weekend/endings.json`. */
import { join } from 'node:path';
import { tryReadJson, withLock, writeFileAtomic } from './atomic-file.ts';
import type { WorkspacePaths } from './workspace-paths.ts';

type Home = Pick<WorkspacePaths, 'home'>;

/** Returns the names of the finished endings, and those of the skipped ones after `skipped-`. A damaged file counts as empty. */
export function readEndings({ home }: Home): string[] {
  const endings = tryReadJson(endingsFile(home));
  return Array.isArray(endings) ? endings.map(String) : [];
}

/** Returns false if the file cannot be written. The ending is then offered again. */
export function saveEnding(at: Home, ending: string): boolean {
  try {
    withLock(at.home, () =>
      writeFileAtomic(endingsFile(at.home), `${JSON.stringify([...new Set([...readEndings(at), ending])])}\n`),
    );
    return true;
  } catch {
    return false;
  }
}

export const skipEnding = (at: Home, ending: string): boolean => saveEnding(at, `skipped-${ending}`);

/** Returns the names of the endings that are finished or skipped. */
export const readClosedEndings = (at: Home): string[] => readEndings(at).map((each) => each.replace('skipped-', ''));

export const endingsFile = (home: string): string => join(home, 'endings.json');
