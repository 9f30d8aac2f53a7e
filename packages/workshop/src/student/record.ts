/** The student's record, as plain data. `apply.ts` changes it, `view.ts` reads it, and a store keeps it. */
import type { Solution, StageOutline } from '../main-path.ts';
import type { SavedStart, StepStart } from '../step-start.ts';
import type { SavedGrade } from './saved-grade.ts';
import type { StageFiles } from './stage-files.ts';

/** The keys of `grades`, `starts` and `skips` are the names of stages. */
export interface Student {
  grades: ByName<SavedGrade>;
  starts: ByName<SavedStart>;
  skips: ByName<Skip>;
  /** The number of opened hints, by `hintKey`. */
  hints: ByName<number>;
  endings: readonly ClosedEnding[];
}

type ByName<Value> = Readonly<Record<string, Value | undefined>>;

export const newStudent: Student = { grades: {}, starts: {}, skips: {}, hints: {}, endings: [] };

/** `skips.ts` explains the kinds. */
export interface Skip {
  kind: 'skipped' | 'resumed' | 'returned' | 'taken-back';
  /** The `stageHash` when the skip began or, with `returned`, when it ended. Early releases did not store it. */
  hash: string | undefined;
}

export interface ClosedEnding {
  name: string;
  how: 'finish' | 'skip';
  /** The stages for which the reference solution ran. */
  without: readonly string[];
}

export type NamedStage = StageOutline & { name: string; handlers: readonly string[] };

/** What the rules read besides the record. */
export interface Work {
  /** Returns undefined if the stage's main file is missing. */
  filesOf(stage: NamedStage): StageFiles | undefined;
  /** Returns when a file of the stage was last saved. Returns undefined if the stage is not *started*: its main file is the stub. */
  editedAt(stage: NamedStage): number | undefined;
  solutionOf(stage: NamedStage): Solution;
  stepsOf(stage: NamedStage): StepStart['steps'];
  /** Identifies the tests that a grade runs now. */
  hashTests(): string;
}

/** Each mistake has its own hints. */
export const hintKey = (stage: string, milestone: string, mistake?: { id: string }): string =>
  `${stage}/${milestone}${mistake ? `/${mistake.id}` : ''}`;
