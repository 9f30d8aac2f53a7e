/** Decides which files in `exercises` belong to the course. Any other file can contain a solution, also if Git tracks it. */
import { existsSync } from 'node:fs';
import { join, posix } from 'node:path';
import { t } from '@weekend/messages/t';
import { CommandRefused } from '@weekend/system/errors';
import { isModule } from '@weekend/workshop/files/list-modules';
import { listLinks, listStageFiles } from '@weekend/workshop/files/public-files';
import { readSource } from '@weekend/workshop/files/solution';
import { relativeImports } from '@weekend/workshop/parse-source';
import { stages } from '@weekend/workshop/stages';
import { workspacePaths } from '@weekend/workshop/workspace/workspace-paths';

/**
 * Returns the stages' files, the modules that an original stub imports, and the files that a task links to, as normalized paths from
 * the course's folder `root`. Throws if one of them imports another file in `exercises`: only the mentor knows whether students may see it.
 */
export function listCourseExercises(root: string): ReadonlySet<string> {
  const stubs = new Map(stages.map((stage) => [`exercises/${stage.folder}/${stage.name}.ts`, stage]));

  function listImports(path: string): string[] {
    const stage = stubs.get(path);
    const text = stage ? workspacePaths.originalStub(stage) : readSource(join(root, path));
    return relativeImports(text ?? '')
      .map((specifier) => posix.join(posix.dirname(path), specifier))
      .filter((each) => isInExercises(each) && existsSync(join(root, each)));
  }

  const imported = new Set(stubs.keys());
  // The loop also visits the paths that it adds.
  for (const path of imported) for (const each of listImports(path)) imported.add(each);

  const tasks = listStageFiles().filter((path) => path.endsWith('.md'));
  const linked = tasks.flatMap((task) => listLinks(root, task)).filter(isInExercises);
  const paths = new Set([...listStageFiles(), ...imported, ...linked].map((path) => path.normalize()));

  for (const file of [...paths].filter(isModule)) {
    const module = listImports(file).find((each) => !paths.has(each.normalize()));
    if (module) throw new CommandRefused(t('hand-out-needs-module', { file, module }));
  }
  return paths;
}

export const isInExercises = (path: string): boolean => path.startsWith('exercises/');
