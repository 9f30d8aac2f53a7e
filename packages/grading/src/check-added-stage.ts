/** Checks a teacher's stage against the built-in ones, because a later release can take its number or name. */
import { DefinitionError, type Stage } from './stage-definition.ts';

/** Throws with the way to rename the stage if a built-in stage has its name or number. */
export function checkAddedStage({ folder, name, number }: Stage, builtIn: readonly Stage[]): void {
  const sameName = builtIn.find((each) => each.name === name);
  // The update has replaced the teacher's suite, which had the same path.
  if (sameName)
    throw new DefinitionError(
      `Cannot load your own stage ${name}: the built-in stage ${sameName.folder} has the same name. Go back with "node packages/create/update-clone.js --undo", rename your stage, commit, and update again.`,
    );
  const sameNumber = builtIn.find((each) => each.number === number);
  if (sameNumber)
    throw new DefinitionError(
      `Cannot load your own stage ${folder}: the built-in stage ${sameNumber.folder} has the same number. Rename your two folders ${folder} in exercises and solutions, and write their new name in each file that "git grep -l ${folder}" lists. Then run "npm start".`,
    );
}
