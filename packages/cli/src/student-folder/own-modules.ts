/** Recognizes the mentor's own modules in a stage's folder. They can contain a solution, also if Git tracks them. */
import { join, posix } from 'node:path';
import { isModule } from '@weekend/workshop/files/list-modules';
import { listStageFiles } from '@weekend/workshop/files/public-files';
import { readModules, readSource } from '@weekend/workshop/files/solution';
import { relativeImports } from '@weekend/workshop/parse-source';
import { stages } from '@weekend/workshop/stages';
import { workspacePaths } from '@weekend/workshop/workspace/workspace-paths';

/**
 * Returns whether `path` is a module in a stage's folder that is neither a file of the stage nor imported by the original stub.
 * An added test is a handout, unless it imports such a module. `path` is relative to the course's folder `root`.
 */
export function isOwnModule(root: string, path: string): boolean {
  const isUnusedModule = (each: string): boolean => isModule(each) && isUnusedInStage(root, each);
  if (!isUnusedModule(path)) return false;
  if (!path.includes('.test.')) return true;

  const imports = relativeImports(readSource(join(root, path)) ?? '');
  return imports.some((specifier) => isUnusedModule(posix.join(posix.dirname(path), specifier)));
}

function isUnusedInStage(root: string, path: string): boolean {
  const stage = stages.find(({ folder }) => path.startsWith(`exercises/${folder}/`));
  if (!stage || listStageFiles().includes(path)) return false;

  const folder = `exercises/${stage.folder}`;
  const imported = readModules(join(root, folder, `${stage.name}.ts`), workspacePaths.originalStub(stage));
  return !(posix.relative(folder, path) in imported);
}
