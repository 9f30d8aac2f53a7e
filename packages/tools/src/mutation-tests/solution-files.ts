/** Lists the reference solution and the variants of a stage in `solutions/`. */
import { existsSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { listFolder } from '@weekend/grading/list-folder';
import { root } from '@weekend/system/paths';
import { relativeImports } from '@weekend/workshop/parse-source';
import { referenceFile, type Stage } from '@weekend/workshop/stages';

export const solutionFolder = ({ folder }: Stage): string => resolve(root, 'solutions', folder);

/** Returns the ids of the generated mutants that are correct too, grouped by the reason why they are correct. */
export function equivalentMutants(stage: Stage): Record<string, readonly string[]> {
  const file = join(solutionFolder(stage), 'survivors.json');
  return existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : {};
}

/** Returns the files of a reference solution: the main file, and the files that it imports. */
export function filesOf(stage: Stage): string[] {
  const file = referenceFile(stage);
  return [file, ...relativeImports(readFileSync(file, 'utf8')).map((name) => join(solutionFolder(stage), name))];
}

export function variantNames(stage: Stage): string[] {
  const folder = join(solutionFolder(stage), 'variants');
  return (existsSync(folder) ? listFolder(folder) : []).map((file) => file.replace('.ts', '')).sort();
}

export const urlOf = (file: string): string => pathToFileURL(file).href;
