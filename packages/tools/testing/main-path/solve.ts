/** Derives the file of a student who has solved the main path, or all steps. */
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { withoutComments } from '@weekend/workshop/code/tokens';
import { furtherHandlers } from '@weekend/workshop/main-path';
import { referenceFile, type Stage } from '@weekend/workshop/stages';
import { replaceWithStubs } from '../../src/stubs/derive.ts';
import { removeUnused } from '../../src/stubs/file-after-step.ts';

/**
 * Returns the stage's `main-path.ts`. Without such a file, returns the reference solution with `notWritten` in the
 * functions that go further, and without their helpers.
 */
export function solveMainPath(stage: Stage): string {
  const file = referenceFile(stage);
  const simpler = join(dirname(file), 'main-path.ts');
  if (existsSync(simpler)) return readFileSync(simpler, 'utf8');
  const reference = readFileSync(file, 'utf8');
  // Such a reference has no marks for a stub, and no function that goes further.
  if (stage.hasOwnDesign) return reference;
  const unwritten = replaceWithStubs(reference, file, furtherHandlers(stage));
  return removeUnused(withoutComments(unwritten));
}

/** Returns a solution of all steps, followed by the declarations of its helper files. */
export function solveAllSteps(stage: Stage): string {
  const file = referenceFile(stage);
  const read = (name: string): string => readFileSync(join(dirname(file), name), 'utf8');
  // The reference of stage 03 has no Pre-Vote.
  if (stage.name === 'election') return read('variants/pre-vote.ts');
  const reference = readFileSync(file, 'utf8');
  const helperFiles = reference.match(/(?<= from ')\.\/[^']+/g) ?? [];
  return [reference, ...helperFiles.map((name) => read(name).replaceAll(/^export /gm, ''))].join('\n');
}
