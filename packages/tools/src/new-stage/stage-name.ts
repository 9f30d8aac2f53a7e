/** Checks the number and the name of a new stage. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '@weekend/system/paths';
import { type Stage, stages, stubFile } from '@weekend/workshop/stages';

export type StageName = Pick<Stage, 'folder' | 'number' | 'name'>;

/** The first free number. */
const nextNumber = stages.filter(({ number }, index) => Number(number) === index + 1).length + 1;

export const exampleCommand = `npm run new-stage -- ${nextNumber}-two-phase-commit`;

/** Returns paths relative to the root. */
export const stageFolders = ({ folder }: StageName): Record<'exercise' | 'solution' | 'suite', string> => ({
  exercise: `exercises/${folder}`,
  solution: `solutions/${folder}`,
  suite: `packages/grading/src/suites/${folder}`,
});

/** Throws if the text is not the name of a stage's folder, or if its number or name is in use. */
export function parseStageName(text: string): StageName {
  const [, number, name] = /^(?!00)(\d\d)-(?=.{1,40}$)([a-z][a-z\d]*(?:-[a-z\d]+)*)$/.exec(text) ?? [];
  if (!number || !name)
    throw new Error(
      `"${text}" is not a valid name. Expected two digits, a dash, and at most 40 characters of lowercase words with dashes between them:\n  ${exampleCommand}`,
    );
  const same = stages.find((each) => each.name === name) ?? stages.find((each) => each.number === number);
  // An interrupted command leaves the stage without its stub.
  if (same?.folder === text && !existsSync(stubFile(same)))
    throw new Error(`the stage ${text} already exists, but its stub is missing. Run "npm run stubs -- ${name}".`);
  if (same) {
    const choice = same.name === name ? 'name' : `number, such as ${nextNumber}`;
    throw new Error(`the stage ${same.folder} already exists. Choose another ${choice}.`);
  }
  const stage = { folder: text as Stage['folder'], number, name };
  const existing = Object.values(stageFolders(stage)).find((path) => existsSync(join(root, path)));
  if (existing) throw new Error(`the folder ${existing} already exists. Choose another name.`);
  return stage;
}
