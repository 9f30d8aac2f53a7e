/** Stores the student's best version of a solution, for `diff --against pass`. */
import { join } from 'node:path';
import { tryReadJson, withLock, writeFileAtomic } from '@weekend/system/files/atomic-file';
import type { Modules } from '../files/solution.ts';
import type { Grade } from '../grade.ts';
import type { Stage } from '../stages.ts';
import type { WorkspacePaths } from './workspace-paths.ts';

export interface BestVersion {
  points: { earned: number; possible: number };
  /** When this version was saved, in ISO 8601. */
  at: string;
  text: string;
  /** Missing up to release 0.16.0, and if a module changed during the grade. */
  modules?: Modules | undefined;
}

const fileOf = (home: string, stage: string): string => join(home, 'passed', `${stage}.json`);

/** Saves the graded text if it earned at least as many points as the stored version. */
export function saveBestVersion(
  { home }: WorkspacePaths,
  { stage, points }: Grade,
  text: string,
  modules?: Modules,
): void {
  if (points.earned === 0) return;
  withLock(home, () => {
    const before = readVersion(home, stage);
    if (before && before.points.earned > points.earned) return;
    const bestVersion: BestVersion = { points, at: new Date().toISOString(), text, modules };
    writeFileAtomic(fileOf(home, stage), `${JSON.stringify(bestVersion, null, 2)}\n`);
  });
}

export const readBestVersion = ({ home }: WorkspacePaths, { name }: Stage): BestVersion | undefined =>
  readVersion(home, name);

function readVersion(home: string, stage: string): BestVersion | undefined {
  const version = tryReadJson(fileOf(home, stage)) as BestVersion | undefined;
  return typeof version?.text === 'string' && Number.isFinite(version.points?.earned) ? version : undefined;
}
