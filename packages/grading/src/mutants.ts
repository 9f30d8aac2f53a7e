/** Finds the wrong solutions of a stage. Each one is in the folder of the milestone that must find it. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { listFolder } from './files/list-folder.ts';

export interface Mutant {
  /** The name of the mutant's file, without the extension. */
  name: string;
  milestone: string;
  file: string;
  /** Whether the mutant blocks its thread forever in its milestone. For any other file, a timeout is an error of the run. */
  neverReturns: boolean;
}

const neverReturning: readonly string[] = ['mutex/asks-again-and-again.ts'];

/** `solution`: the stage's folder in `solutions`, with files such as `mutants/majority/counts-refusals.ts`. */
export const findMutants = (solution: string): Mutant[] =>
  (existsSync(join(solution, 'mutants')) ? listFolder(join(solution, 'mutants')) : []).flatMap((milestone) =>
    listFolder(join(solution, 'mutants', milestone)).map((file) => ({
      name: file.replace('.ts', ''),
      milestone,
      file: join(solution, 'mutants', milestone, file),
      neverReturns: neverReturning.includes(`${milestone}/${file}`),
    })),
  );
