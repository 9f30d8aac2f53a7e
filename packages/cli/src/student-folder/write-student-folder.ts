/**
 * Creates a student's folder, for `create-raft-weekend`, `weekend kit` and a template repository. It has the same
 * layout as this repository, so all commands, messages and Docker builds work in it. The test suites and the reference
 * solutions are encrypted.
 */

import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { t } from '@weekend/messages/t';
import { root } from '@weekend/system/paths';
import { pagesOf } from '@weekend/workbench/pages';
import { findPublicFiles, formatPaths, type IsPublic, requirePublic } from '@weekend/workshop/files/public-files';
import { type Course, courseFileName, loadCourse } from '@weekend/workshop/marks/course';
import { stages } from '@weekend/workshop/stages';
import { workspacePaths } from '@weekend/workshop/workspace/workspace-paths';
import { locksSolutions } from '../unlock/solution-lock.ts';
import { CourseCopy } from './copy-folder.ts';
import { copyPackages } from './copy-packages.ts';
import { withCourse } from './course-readme.ts';
import { writeManifests } from './manifests.ts';
import { removeDeadLinks } from './remove-dead-links.ts';
import { listRequiredFiles } from './required-files.ts';
import { addReadableReferences, sealReferences, sealSuites } from './seal.ts';

const rootFiles = [
  '.devcontainer',
  '.dockerignore',
  '.gitattributes',
  '.vscode',
  'LICENSE',
  'docs',
  'exercises',
  'exercises/.prettierrc',
  'generate-compose.ts',
  'tsconfig.base.json',
];

/** Files that exist only in a student's folder: its README, and the settings of editors and Git. */
const ownFiles = fileURLToPath(new URL('./files/', import.meta.url));

/** Writes the folder. `targetFolder`: an empty folder. `printLine` receives messages about slow steps and about the files that were left out. */
export async function writeStudentFolder(
  targetFolder: string,
  printLine: (line: string) => void,
  isPublic: IsPublic = findPublicFiles(root),
): Promise<void> {
  requirePublic(listRequiredFiles(), isPublic);
  const course = await loadCourse();
  const copy = new CourseCopy(root, targetFolder, isPublic);
  for (const path of rootFiles) copy.add(path);
  cpSync(ownFiles, targetFolder, { recursive: true });
  writeCourseFiles(targetFolder, course);
  // Writes the original stubs, because the files in this repository may have been edited.
  for (const stage of stages)
    writeFileSync(
      join(targetFolder, 'exercises', stage.folder, `${stage.name}.ts`),
      workspacePaths.originalStub(stage),
    );
  const packages = copyPackages(copy, targetFolder);
  if (copy.leftOut.length > 0) printLine(t('hand-out-left-out', { files: formatPaths(copy.leftOut) }));
  if (copy.ownExercises.length > 0) printLine(t('hand-out-own-exercises', { files: formatPaths(copy.ownExercises) }));
  cpSync(await pagesOf(root, printLine), join(targetFolder, 'packages/workbench/dist'), { recursive: true });
  await sealSuites(targetFolder);
  await sealReferences(targetFolder);
  addReadableReferences(targetFolder, course);
  writeManifests(targetFolder, packages);
  removeDeadLinks(targetFolder);
}

/** Returns the lines that say who can read the solutions in a starter of this course. */
export const formatStarterReaders = (course: Course | undefined): string =>
  t(locksSolutions(course) ? 'readers-of-course' : 'readers-of-starter');

/** Writes the rules for students, their stages into the READMEs, and the request to coding assistants if the course has one. */
export function writeCourseFiles(targetFolder: string, course: Course | undefined): void {
  if (!course) return;
  writeFileSync(join(targetFolder, courseFileName), course.publicText);
  for (const [name, language] of [
    ['README.md', 'en'],
    ['README.ja.md', 'ja'],
  ] as const)
    writeFileSync(join(targetFolder, name), withCourse(readFileSync(join(ownFiles, name), 'utf8'), course, language));
  if (course.hasAgentsFile) writeFileSync(join(targetFolder, 'AGENTS.md'), t('course-agents-file'));
}
