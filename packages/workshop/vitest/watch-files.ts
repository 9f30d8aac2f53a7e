/** Chooses the tests that run after a save, in watch mode and in an editor's continuous run. */
import { existsSync, readdirSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import type { TestProject, Vitest } from 'vitest/node';
import { isSameFile, root } from '../../system/src/paths.ts';
import { isModule, listModules } from '../src/files/list-modules.ts';
import { courseFileName, courseFileNames } from '../src/marks/course-file-names.ts';
import { findExerciseFolder } from './exercise-folder.ts';

export function watchFiles(vitest: Vitest, project: TestProject): void {
  // An editor reports saves without Vite's watcher, but Vitest applies these patterns to both.
  vitest.config.watchTriggerPatterns = [
    ...(vitest.config.watchTriggerPatterns ?? []),
    { pattern: /./, testsToRun: (file) => findTests(project, file) },
  ];
  // Inside an exercise's folder, Vite does not watch the root. It can wait for only one missing file per folder.
  const courses = courseFileNames.map((name) => join(root, name));
  vitest.vite.watcher.add(courses.find((file) => existsSync(file)) ?? join(root, courseFileName));
  for (const event of ['add', 'unlink']) vitest.vite.watcher.on(event, (file: string) => testAgain(vitest, file));
}

/**
 * Returns undefined if Vitest can choose the tests. It knows only the imports of the tests that have already run, and it does not
 * know that the grader reads the course.
 */
function findTests(project: TestProject, file: string): string[] | undefined {
  if (isCourse(file)) return listGradedTests(dirname(file));

  const folder = findExerciseFolder(file);
  if (!folder || !isModule(file) || isTest(file)) return undefined;
  const neighbours = readdirSync(folder).map((name) => `${folder}/${name}`);
  return [...neighbours, ...listImporters(project, file)].filter(isTest);
}

const isTest = (file: string): boolean => /\.(test|spec)\./.test(basename(file));

const isCourse = (file: string): boolean => courseFileNames.includes(basename(file)) && isSameFile(dirname(file), root);

const listGradedTests = (repository: string): string[] =>
  readdirSync(`${repository}/exercises`)
    .map((name) => `${repository}/exercises/${name}/graded.test.ts`)
    .filter((file) => existsSync(file));

/** Returns the files that import `file`, also through other files. */
function listImporters(project: TestProject, file: string): string[] {
  const modules = new Set(project.vite.environments.ssr.moduleGraph.getModulesByFile(file));
  for (const { importers } of modules) for (const importer of importers) modules.add(importer);
  return [...modules].flatMap((each) => each.file ?? []);
}

/** Runs the tests after a file was added or deleted. Any other module may import a module, so Vitest must read them all again. */
function testAgain(vitest: Vitest, file: string): void {
  if (isCourse(file)) vitest.watcher.onFileChange(file);

  const folder = findExerciseFolder(file);
  if (!folder || !isModule(file) || !existsSync(`${folder}/graded.test.ts`)) return;
  for (const path of ['graded.test.ts', ...listModules(folder)]) vitest.watcher.onFileChange(`${folder}/${path}`);
}
