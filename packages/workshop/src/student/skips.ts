/**
 * All rules of a skipped stage.
 *
 * | kind         | what has happened                     | a cluster runs |
 * |--------------|---------------------------------------|----------------|
 * | `skipped`    | the student has skipped the stage     | the reference  |
 * | `resumed`    | a later edit has failed a grade       | the reference  |
 * | `returned`   | a later edit has passed the main path | their file     |
 * | `taken-back` | `catch-up --mine`                     | their file     |
 */
import type { Skip } from './record.ts';
import { isGradeOf, type SavedGrade } from './saved-grade.ts';
import type { StageFiles } from './stage-files.ts';

export const usesReference = (skip: Skip | undefined): boolean => skip?.kind === 'skipped' || skip?.kind === 'resumed';

/** Returns what a skip means for the stage that was edited last. A graded edit resumes it, even if the edit is reverted. */
export function describeSkip(skip: Skip | undefined, files?: StageFiles): { caughtUp: boolean; isResumed: boolean } {
  const isEdited = skip?.kind === 'skipped' && skip.hash !== undefined && skip.hash !== files?.stageHash;
  return { caughtUp: usesReference(skip), isResumed: isEdited || skip?.kind === 'resumed' };
}

/** Returns whether these files have ended the skip. */
export const hasJustReturned = (skip: Skip | undefined, files: StageFiles | undefined): boolean =>
  skip?.kind === 'returned' && skip.hash === files?.stageHash;

/** Returns the skip after a grade of `files`. `last` is the grade before. */
export function skipAfterGrade(skip: Skip, files: StageFiles, last: SavedGrade | undefined, hasPassed: boolean): Skip {
  // Without the hash of the skipped files, the last grade shows whether they have changed.
  const isUnchanged = skip.hash ? skip.hash === files.stageHash : isGradeOf(last, files);
  if (!usesReference(skip) || (skip.kind === 'skipped' && isUnchanged)) return skip;
  return hasPassed ? { kind: 'returned', hash: files.stageHash } : { ...skip, kind: 'resumed' };
}
