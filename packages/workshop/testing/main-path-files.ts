/** The files that a student's cluster runs after the first weekend. They are simpler and slower than the reference solutions. */
import { dirname, join } from 'node:path';
import type { Lineup } from '../src/lineup.ts';
import { mainPathStages, referenceFile } from '../src/stages.ts';

export const mainPathFiles: Lineup = Object.fromEntries(
  mainPathStages
    .filter(({ runsInCluster }) => runsInCluster)
    .map((stage) => [stage.name, join(dirname(referenceFile(stage)), 'main-path.ts')]),
);

/** The same files as a value of `--lineup`, with the reference solutions of the other stages. */
export const mainPathChoice: string = [
  'reference',
  ...Object.entries(mainPathFiles).map((pair) => pair.join('=')),
].join();
