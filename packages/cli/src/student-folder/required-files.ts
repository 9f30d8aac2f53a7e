/** Finds the source files without which a site, a kit or a starter does not work. */
import { existsSync, globSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { root } from '@weekend/system/paths';
import { listStageFiles } from '@weekend/workshop/files/public-files';
import { relativeImports } from '@weekend/workshop/parse-source';
import { checkpointFiles, referenceFile, stages } from '@weekend/workshop/stages';

/** Returns the parts of the stages, the sources of the framework, and the matches of `morePatterns`. */
export function listRequiredFiles(morePatterns: readonly string[] = []): string[] {
  const patterns = [...listStageFiles(), 'packages/*/src/**/!(*.test).ts', ...morePatterns];
  return [...globSync(patterns, { cwd: root }).map((path) => join(root, path)), ...listSolutionFiles()];
}

export const listSolutionFiles = (): readonly string[] =>
  withImports([...stages.map(referenceFile), ...stages.flatMap(checkpointFiles)]);

/** Returns these files and all files that they import by a relative path, directly or indirectly. */
export function withImports(entries: readonly string[]): readonly string[] {
  const found = new Set(entries);
  // The loop also visits the files that it adds.
  for (const file of found) {
    const imports = relativeImports(readFileSync(file, 'utf8')).map((path) => join(dirname(file), path));
    for (const each of imports.filter(existsSync)) found.add(each);
  }
  return [...found];
}
