/**
 * Stores for which stages the student uses the reference solution. `catch-up` and `undo` change `.weekend/lineup.json`. A grade
 * can end a skip. It records this in `returns.json`, so that undoing another `catch-up` does not skip the stage again.
 */
import { join } from 'node:path';
import { isRecord } from '@weekend/protocol/json';
import { type Stage, stages } from '../stages.ts';
import { tryReadJson, withLock, writeFileAtomic } from './atomic-file.ts';
import { type GradedFiles, hashText, isGradeOf, readGradedFiles, type StageProgress } from './progress.ts';
import { recordStep } from './undo-history.ts';
import type { WorkspacePaths } from './workspace-paths.ts';

type Whose = 'mine' | 'reference';

/** Returns the names of the stages that use the reference solution, in the order of the stages. */
export function readSkippedStages({ home }: Pick<WorkspacePaths, 'home'>): readonly string[] {
  const lineup = readRecord(lineupFile(home));
  return stages.flatMap((stage) => (readSkip(home, stage, lineup)?.hasEnded === false ? stage.name : []));
}

/** Saves whether these stages use the reference solution or the student's files. The files themselves do not change. */
export function saveSkippedStages(at: WorkspacePaths, did: string, names: readonly string[], whose: Whose): void {
  const lineup = readRecord(lineupFile(at.home));
  const skips = toRecord(lineup.skips);
  for (const stage of stages.filter(({ name }) => names.includes(name))) {
    lineup[stage.name] = whose;
    skips[stage.name] = { id: crypto.randomUUID(), hash: hashFiles(readGradedFiles(at.studentFile(stage))) };
  }
  recordStep(at, did, [{ file: lineupFile(at.home), text: toJson({ ...lineup, skips }) }]);
}

/** After a grade of edited `files`, ends the skip if they pass, and otherwise records the edit. `last` is the grade before. */
export function recordReturn(
  { home }: WorkspacePaths,
  stage: Stage,
  files: GradedFiles,
  last: StageProgress | undefined,
  hasPassed: boolean,
): void {
  const skip = readSkip(home, stage);
  if (!skip || skip.hasEnded) return;
  // An earlier release has not stored the hash of the skipped files. The last grade then shows whether they have changed.
  const isUnchanged = skip.hash ? skip.hash === hashFiles(files) : last && isGradeOf(last, files);
  if (isUnchanged && !skip.isResumed) return;
  const change = hasPassed ? { id: skip.id, hash: hashFiles(files) } : { resumedId: skip.id };
  withLock(home, () => {
    const all = readRecord(returnsFile(home));
    writeFileAtomic(returnsFile(home), toJson({ ...all, [stage.name]: { ...toRecord(all[stage.name]), ...change } }));
  });
}

/** Returns whether the stage is skipped, and the student has edited it since. A graded edit counts even after they revert it. */
export function isEditedSinceSkip(at: WorkspacePaths, stage: Stage): boolean {
  const skip = readSkip(at.home, stage);
  if (!skip || skip.hasEnded) return false;
  return skip.isResumed || (skip.hash !== undefined && skip.hash !== hashFiles(readGradedFiles(at.studentFile(stage))));
}

/** Returns whether the student's current files are those that have ended the skip of their stage. */
export function hasJustReturned(at: WorkspacePaths, stage: Stage): boolean {
  const skip = readSkip(at.home, stage);
  return skip?.hasEnded === true && skip.hash === hashFiles(readGradedFiles(at.studentFile(stage)));
}

export const lineupFile = (home: string): string => join(home, 'lineup.json');

const returnsFile = (home: string): string => join(home, 'returns.json');

interface Skip {
  id: unknown;
  hasEnded: boolean;
  /** Whether an edit has failed a grade during the skip. */
  isResumed: boolean;
  /** The hash of the student's files when the skip began or, after its end, when it ended. */
  hash: unknown;
}

function readSkip(home: string, { name }: Stage, lineup = readRecord(lineupFile(home))): Skip | undefined {
  if (lineup[name] !== 'reference') return undefined;
  const { id = '', hash } = toRecord(toRecord(lineup.skips)[name]);
  const end = toRecord(readRecord(returnsFile(home))[name]);
  const hasEnded = end.id === id;
  return { id, hasEnded, isResumed: end.resumedId === id, hash: hasEnded ? end.hash : hash };
}

const hashFiles = (files: GradedFiles | undefined): string => hashText(`${files?.text}\0${files?.helpersHash}`);

/** A file that cannot be read counts as empty. */
const readRecord = (file: string): Record<string, unknown> => toRecord(tryReadJson(file));

const toRecord = (value: unknown): Record<string, unknown> => (isRecord(value) ? value : {});

const toJson = (value: object): string => `${JSON.stringify(value, null, 2)}\n`;
