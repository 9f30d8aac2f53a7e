/** Finds a stage by its name or number, and its files. The list of stages is in `packages/grading/src/stages.ts`. */

import { resolve } from 'node:path';
import { type Stage, stages } from '@weekend/grading/stages';
import { didYouMean } from '@weekend/messages/did-you-mean';
import { t } from '@weekend/messages/t';
import { stagesIn } from './course-table.ts';
import { UserError } from './errors.ts';
import { displayPath, root } from './paths.ts';

export { builtInStages, type Stage, stages } from '@weekend/grading/stages';
export { checkpointFile, checkpointFiles, referenceFile, stubFile } from './stage-files.ts';

/** The stages that lead to a working cluster in the first weekend. */
export const mainPathStages: readonly Stage[] = stagesIn('first-weekend', stages);

/** The stages that lead to Vault in the second weekend, in their order. */
export const storyStages: readonly Stage[] = stagesIn('story', stages);

/** Returns the stage whose folder in `exercises` is or contains this folder. */
export const stageOfFolder = (path: string): Stage | undefined =>
  stages.find(({ folder }) => `${displayPath(path)}/`.startsWith(`exercises/${folder}/`));

/** Returns the stage of a path as a report prints it, or as a shell completes it. */
function stageOfPath(word: string): Stage | undefined {
  const path = word.replaceAll('\\', '/').replace(/(:\d+)+$/, '');
  const inRepository = stageOfFolder(resolve(root, path)) ?? stageOfFolder(resolve(root, 'exercises', path));
  const named = stages.find(({ name }) => path === `${name}.ts`);
  // Inside a stage's folder, a misspelled name must not count as a file of that stage.
  return inRepository ?? named ?? (/^\.|^[^/]+\.\w+$/.test(path) ? stageOfFolder(resolve(path)) : undefined);
}

/**
 * Finds a stage by `election`, `03-election`, `03`, `3`, or a path in its folder. `attempt` describes the command for the error
 * message, in the user's language.
 */
export function findStage(nameOrNumber: string, attempt: string): Stage {
  const found =
    stages.find(({ name, number, folder }) => [name, folder, number, String(Number(number))].includes(nameOrNumber)) ??
    stageOfPath(nameOrNumber);
  if (found) return found;
  const names = stages.map(({ name }) => name);
  throw new UserError(
    t('no-stage', { attempt, word: nameOrNumber, meant: didYouMean(nameOrNumber, names), names: names.join(', ') }),
  );
}

/** Returns the named stages in their order, each once. Without names: all stages. */
export function findStages(names: readonly string[], attempt: string): readonly Stage[] {
  if (names.length === 0) return stages;
  const named = names.map((nameOrNumber) => findStage(nameOrNumber, attempt));
  return stages.filter((each) => named.includes(each));
}
