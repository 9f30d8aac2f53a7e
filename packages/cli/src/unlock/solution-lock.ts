/** Decides whether a student can read a reference solution. Every command, hint and page that shows or offers one asks here. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { isSealed } from '@weekend/sealed/file';
import { UserError } from '@weekend/system/errors';
import { readTextIfExists } from '@weekend/system/files/atomic-file';
import { root } from '@weekend/system/paths';
import { type Course, findFolderCourse, readCourseText } from '@weekend/workshop/marks/course';
import { parseCourse } from '@weekend/workshop/marks/parse-course';
import { referenceFile, type Stage, stages } from '@weekend/workshop/stages';

/** The file with the encrypted reference solutions in a kit. */
export const sealedReferences = 'kit/references.json';

/** The reference solutions that open after a confirmation. Git ignores this folder, so a mentor's template does not contain it. */
export const readableReferences = 'solutions/.readable';

/** `key` and `confirmation` say what opens the solution. Nothing opens it with `course` or `no-copy`. */
type Lock = 'open' | 'key' | 'course' | 'no-copy' | 'confirmation';

/** Returns the first lock that applies. Throws if that depends on a `course.yaml` with a mistake. */
export function findLock(stage: Stage): Lock {
  if (!isLocked(stage)) return 'open';
  if (existsSync(join(root, sealedReferences))) return 'key';
  if (isLockedByCourse()) return 'course';
  return existsSync(readableFile(stage)) ? 'confirmation' : 'no-copy';
}

/** Returns whether the solution is open, or has one of the locks that the caller's offer can open. */
export function canOfferSolution(stage: Stage, openable: readonly ('confirmation' | 'key')[]): boolean {
  try {
    return ['open', ...openable].includes(findLock(stage));
  } catch (error) {
    // A mistake in the course must not stop a hint. `unlock` reports it.
    if (error instanceof UserError) return false;
    throw error;
  }
}

export const canOfferAnySolution = (): boolean => stages.some((stage) => canOfferSolution(stage, ['confirmation']));

export const isLocked = (stage: Stage): boolean => !isReadable(referenceFile(stage));

/** Returns whether a starter of this course opens no solution. A stage that does not count can be part of a later assignment. */
export const locksSolutions = (course: Course | undefined): boolean => course !== undefined && !course.allowsUnlock;

/** Reads the folder's own course each time, because an update can bring readable solutions from a release without this course. */
export function isLockedByCourse(): boolean {
  const file = findFolderCourse();
  return file !== undefined && locksSolutions(parseCourse(readCourseText(file), file));
}

export const readableFile = ({ name }: Stage): string => join(root, readableReferences, name);

export function isReadable(file: string): boolean {
  const text = readTextIfExists(file);
  return text !== undefined && !isSealed(text);
}
