/** Finds and reads `course.yaml`, the optional file with the rules of a course. */
import { existsSync, readFileSync } from 'node:fs';
import { basename, dirname, resolve } from 'node:path';
import { t } from '@weekend/messages/t';
import { UserError } from '@weekend/system/errors';
import { requireSize } from '@weekend/system/format-size';
import { root } from '@weekend/system/paths';
import { byCourseOrder } from '../course-table.ts';
import { decodeLines } from '../files/decode-lines.ts';
import { type Stage, stages } from '../stages.ts';
import { type Counted, courseStages } from './counted.ts';
import { courseFileNames as sharedNames } from './course-file-names.ts';
import type { Course } from './rules.ts';

export { courseFileName } from './course-file-names.ts';
export type { Course, Milestones } from './rules.ts';

const maxBytes = 2 ** 18;
const privateName = 'course.private.yaml';

/**
 * Reads the given file, or `course.yaml` or `course.yml` in the current folder or the root. Returns `undefined` if there is none.
 * The private file is read only if it is given, and then together with the shared file beside it.
 */
export async function loadCourse(given?: string): Promise<Course | undefined> {
  const file = given ?? findFile(['.', root], sharedNames);
  if (file === undefined) return undefined;

  // Loaded late, so that its libraries do not slow down commands without a course.
  const { parseCourse, parsePrivateFile } = await import('./parse-course.ts');
  const shared = basename(file) === privateName ? findFile([dirname(file)], sharedNames) : undefined;
  if (shared === undefined) return parseCourse(readCourseText(file), file);
  return parsePrivateFile(readCourseText(file), file, parseCourse(readCourseText(shared), shared));
}

/** Returns the course's file in the root, whatever the current folder is. */
export const findFolderCourse = (): string | undefined => findFile([root], sharedNames);

/** Returns the file that a mentor's command loads: the private file if it is beside the shared one. A file of another name stands alone. */
export function findMentorFile(given?: string): string | undefined {
  const file = given ?? findFile(['.', root], sharedNames) ?? findFile(['.', root], [privateName]);
  return file && existsSync(file) && existsSync(privateFileOf(file)) ? privateFileOf(file) : file;
}

/** Returns the file for the students' names of a course. A file of another name stands alone. */
export const privateFileOf = (file: string): string =>
  sharedNames.includes(basename(file)) ? resolve(dirname(file), privateName) : file;

const findFile = (folders: readonly string[], names: readonly string[]): string | undefined =>
  folders.flatMap((folder) => names.map((name) => resolve(folder, name))).find((file) => existsSync(file));

/** Returns the line that says which course a site, a kit or a starter contains. */
export function formatCourse(course: Course | undefined): string {
  if (!course) return t('course-contained-default');
  const numbers = courseStages(course).map(({ number }) => number);
  return t('course-contained', { file: course.file, stages: numbers.join(', ') });
}

export interface CourseSection {
  role: Counted['role'];
  heading: string;
  stages: Stage[];
}

/**
 * Divides all stages as every screen shows the course: the required ones first, in the order in which students reach them.
 * `counted`: the stages that still count for one student.
 */
export function courseSections(course: Course, counted: readonly Stage[] = courseStages(course)): CourseSection[] {
  const { count = 0, of = [] } = course.best ?? {};
  const choices = of.filter((each) => counted.includes(each));
  const select = (isIn: (stage: Stage) => boolean): Stage[] => stages.filter(isIn).sort(byCourseOrder);
  const sections: CourseSection[] = [
    {
      role: 'required',
      heading: t('course-required'),
      stages: select((each) => counted.includes(each) && !choices.includes(each)),
    },
    { role: 'choice', heading: t('course-choice', { count }), stages: select((each) => choices.includes(each)) },
    { role: 'extra', heading: t('course-extras'), stages: select((each) => !counted.includes(each)) },
  ];
  return sections.filter((section) => section.stages.length > 0);
}

export function readCourseText(file: string): string {
  let bytes: Buffer;
  try {
    bytes = readFileSync(file);
  } catch (error) {
    throw new UserError(t('course-unreadable', { file, why: (error as Error).message }));
  }
  requireSize(file, bytes.length, maxBytes);
  return decodeLines(bytes, (line) => new UserError(t('course-mistake', { file, line, why: t('course-encoding') })));
}
