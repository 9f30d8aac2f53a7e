/** Chooses a random correct file for each stage. */
import { dirname, join } from 'node:path';
import { listFolder } from '@weekend/grading/list-folder';
import { Random } from '@weekend/simulator';
import type { Lineup } from '@weekend/workshop/lineup';
import { referenceLineup } from '../../src/simulation/reference-lineup.ts';

export function variantMix(seed: number): Lineup {
  const random = new Random(seed, 'variants');
  const files = Object.entries(referenceLineup).map(([stage, reference]) => {
    const folder = join(dirname(reference), 'variants');
    const variants = listFolder(folder);
    return [stage, random.pick([reference, ...variants.map((name) => join(folder, name))])];
  });
  return Object.fromEntries(files);
}
