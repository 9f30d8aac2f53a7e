/** Lists the reference solution, mutants and variants of each stage in `solutions/`. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { listFolder } from '@weekend/grading/list-folder';
import * as grading from '@weekend/grading/stages';

const root = join(import.meta.dirname, '../../../../solutions');

export interface Stage {
  /** The stage's name, for example `election`. */
  name: string;
  /** The stage's folder, for example `solutions/03-election`. */
  folder: string;
  /** The ids of the stage's milestones. */
  milestones: readonly string[];
}

export const stages: readonly Stage[] = grading.stages.map(({ name, folder, milestones }) => ({
  name,
  folder: join(root, folder),
  milestones: milestones.map(({ id }) => id),
}));

export const builtInStages: readonly Stage[] = grading.builtInStages.map(({ name }) => findStage(name));

/** Finds a stage by its name, folder or number. */
export function findStage(word: string): Stage {
  const found = stages.find(
    ({ name, folder }) => name === word || folder.endsWith(`/${word}`) || folder.includes(`/${word.padStart(2, '0')}-`),
  );
  if (found) return found;
  throw new Error(
    `Cannot run the mutants of ${word}: this stage does not exist. Expected ${stages.map(({ name }) => name).join(', ')}`,
  );
}

export const reference = ({ folder, name }: Stage): string => join(folder, `${name}.ts`);

/** Returns the ids of the generated mutants that are correct too, grouped by the reason why they are correct. */
export function equivalentMutants({ folder }: Stage): Record<string, readonly string[]> {
  const file = join(folder, 'survivors.json');
  return existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : {};
}

/** Returns the files of a reference solution: the main file, and the files of the same folder that it imports. */
export function filesOf(stage: Stage): string[] {
  const file = reference(stage);
  const imports = readFileSync(file, 'utf8').matchAll(/ from '[.]\/(.+)'/g);
  return [file, ...[...imports].map(([, name]) => join(stage.folder, `${name}`))];
}

export const variantNames = ({ folder }: Stage): string[] =>
  (existsSync(join(folder, 'variants')) ? listFolder(join(folder, 'variants')) : [])
    .map((file) => file.replace('.ts', ''))
    .sort();

export const urlOf = (file: string): string => pathToFileURL(file).href;
