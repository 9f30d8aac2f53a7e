/** Stores the student's first choice for each question of the tasks, in `.weekend/predictions.json`. */
import { join } from 'node:path';
import { tryReadJson, withLock, writeFileAtomic } from '@weekend/system/files/atomic-file';
import type { WorkspacePaths } from './workspace-paths.ts';

type Home = Pick<WorkspacePaths, 'home'>;

/** The id of the choice by `predictionKey`, with the first milestone of the step. 0 means that the student has skipped it. */
export type Predictions = Readonly<Record<string, number>>;

/** A damaged file counts as empty, so its questions are asked again. */
export function readPredictions({ home }: Home): Predictions {
  const entries = Object.entries(tryReadJson(fileOf(home)) ?? {});
  return Object.fromEntries(entries.filter(([, choice]) => Number.isInteger(choice))) as Predictions;
}

/** Keeps an earlier choice, but replaces a skip. */
export function savePrediction({ home }: Home, key: string, choice: number): void {
  withLock(home, () => {
    const earlier = readPredictions({ home });
    writeFileAtomic(fileOf(home), `${JSON.stringify({ ...earlier, [key]: earlier[key] || choice }, null, 2)}\n`);
  });
}

const fileOf = (home: string): string => join(home, 'predictions.json');
