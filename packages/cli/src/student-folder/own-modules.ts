/** Recognizes the mentor's own modules in a stage's folder. They can contain a solution, also if Git tracks them. */
import { existsSync } from 'node:fs';
import { join, posix } from 'node:path';
import { t } from '@weekend/messages/t';
import { CommandRefused } from '@weekend/system/errors';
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
  return isUnusedModule(root, path) && (!path.includes('.test.') || findUnusedImport(root, path) !== undefined);
}

/** Throws if `path` is a stage's own test that imports such a module. Only the mentor knows whether students may see the module. */
export function checkStageTest(root: string, path: string): void {
  const module = path.endsWith('.test.ts') && listStageFiles().includes(path) && findUnusedImport(root, path);
  if (module) throw new CommandRefused(t('hand-out-test-needs-module', { test: path, module }));
}

const findUnusedImport = (root: string, path: string): string | undefined =>
  relativeImports(readSource(join(root, path)) ?? '')
    .map((specifier) => posix.join(posix.dirname(path), specifier))
    .find((each) => existsSync(join(root, each)) && isUnusedModule(root, each));

/** Also matches a module's backup, such as `election.ts.bak`. */
const moduleName = /\.[cm]?[jt]s([.~][^/]*)?$/;

function isUnusedModule(root: string, path: string): boolean {
  const stage = stages.find(({ folder }) => path.startsWith(`exercises/${folder}/`));
  if (!stage || !moduleName.test(path) || listStageFiles().includes(path)) return false;

  const folder = `exercises/${stage.folder}`;
  const imported = readModules(join(root, folder, `${stage.name}.ts`), workspacePaths.originalStub(stage));
  return !(posix.relative(folder, path) in imported);
}
