/** Generates slips from a seed, and writes the submissions that have them. */
import { cpSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { stageExportName } from '@weekend/protocol';
import { referenceFile, type Stage } from '@weekend/workshop/stages';
import * as fc from 'fast-check';
import { oddValues, type Slip } from './slip.ts';

export interface OddCase {
  slip: Slip;
  milestone: string;
}

const places = ['call', 'call', 'call', 'call', 'state', 'state', 'result', 'result', 'throw', 'unbound call'] as const;
const methods = ['save', 'send', 'send', 'setTimer', 'clearTimer', 'choose', 'callback', undefined];

export function generateCases({ handlers, milestones, async }: Stage, seed: number, count: number): Promise<OddCase[]> {
  // The slip of an async stage is in all functions, because each attempt needs new processes.
  const slip = fc.record({
    handler: fc.constantFrom(undefined, ...(async ? [] : handlers)),
    place: fc.constantFrom(...places.filter((place) => !async || place !== 'state')),
    method: fc.constantFrom(undefined, ...(async ? [] : methods)),
    path: fc.array(fc.nat(20), { minLength: 1, maxLength: 3 }),
    value: fc.constantFrom(...(Object.keys(oddValues) as Slip['value'][])),
    isCaught: fc.constantFrom(false, false, true),
  });
  const milestone = fc.constantFrom(...milestones.filter(({ points }) => points > 0).map(({ id }) => id));
  return fc.sample(fc.record({ slip, milestone }), { seed, numRuns: count });
}

/** Writes the reference solution with `withSlips` into the folder, and returns the path of the stage's file. */
export function writeSubmission(stage: Stage, folder: string, slip?: Slip): string {
  const reference = referenceFile(stage);
  mkdirSync(folder, { recursive: true });
  for (const name of readdirSync(dirname(reference)).filter((each) => /^[\w-]+\.ts$/.test(each)))
    cpSync(join(dirname(reference), name), join(folder, name === basename(reference) ? 'correct.ts' : name));
  cpSync(new URL('./slip.ts', import.meta.url), join(folder, 'slip.ts'));
  const name = stageExportName(stage.name);
  const file = join(folder, basename(reference));
  const imports = `import { ${name} as correct } from './correct.ts';\nimport { withSlips } from './slip.ts';`;
  writeFileSync(file, `${imports}\nexport const ${name} = withSlips(correct, ${JSON.stringify(slip)});\n`);
  return file;
}
