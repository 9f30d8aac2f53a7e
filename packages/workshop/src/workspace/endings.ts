/** Stores the endings that the student has finished or skipped, in `.weekend/endings.json`. */
import { join } from 'node:path';
import { clusterEnding } from '../course-table.ts';
import { tryReadJson, withLock, writeFileAtomic } from './atomic-file.ts';
import type { WorkspacePaths } from './workspace-paths.ts';

type Home = Pick<WorkspacePaths, 'home'>;

/** Returns the names of the finished endings, and those of the skipped ones after `skipped-`. A damaged file counts as empty. */
export function readEndings({ home }: Home): string[] {
  const endings = tryReadJson(endingsFile(home));
  return Array.isArray(endings) ? endings.map(String) : [];
}

/** `replaced`: the stages for which the reference solution ran. If the file cannot be written, the ending is offered again. */
export const saveEnding = (at: Home, ending: string, replaced: readonly string[] = []): boolean =>
  changeEndings(at, (all) => [...all, ending, ...replaced.map(replacedName)]);

/** Offers the ending of the first weekend again if it ran without this stage, which the student has now finished. */
export function reopenClusterEnding(at: Home, stage: string): void {
  if (readEndings(at).includes(replacedName(stage)))
    changeEndings(at, (all) => all.filter((each) => !each.includes(clusterEnding)));
}

const replacedName = (stage: string): string => `${clusterEnding}-without-${stage}`;

/** Returns false if the file cannot be written. */
function changeEndings(at: Home, change: (all: string[]) => string[]): boolean {
  try {
    withLock(at.home, () =>
      writeFileAtomic(endingsFile(at.home), `${JSON.stringify([...new Set(change(readEndings(at)))])}\n`),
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
