/** The files that a student's cluster runs after the first weekend. Those of stages 04 and 05 are simpler and slower than the reference solutions. */
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Lineup } from '../src/lineup.ts';
import { checkpointFiles, mainPathStages, referenceFile, type Stage } from '../src/stages.ts';

/** Returns the stage's `main-path.ts`, or else its last checkpoint, or else its reference solution. */
export function mainPathFile(stage: Stage): string {
  const file = join(dirname(referenceFile(stage)), 'main-path.ts');
  return existsSync(file) ? file : (checkpointFiles(stage).at(-1) ?? referenceFile(stage));
}

export const mainPathFiles: Lineup = Object.fromEntries(
  mainPathStages.filter(({ runsInCluster }) => runsInCluster).map((stage) => [stage.name, mainPathFile(stage)]),
);

/** The same files as a value of `--lineup`, with the reference solutions of the other stages. */
export const mainPathChoice: string = [
  'reference',
  ...Object.entries(mainPathFiles).map((pair) => pair.join('=')),
].join();
