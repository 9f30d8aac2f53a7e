/**
 * Generates mutants of a reference solution and runs its suite against them. Each mutant that passes must be explained in
 * `survivors.json`, and each explained mutant must pass.
 */
import { crc32 } from 'node:zlib';
import { defaultRandomOptions } from '@weekend/grading';
import { referenceFile, type Stage } from '@weekend/workshop/stages';
import { editedFileUrl } from './edited-file.ts';
import { isFound } from './job.ts';
import { type GeneratedMutant, generateMutants } from './mutate.ts';
import type { Pool } from './pool.ts';
import { equivalentMutants, filesOf } from './solution-files.ts';

export interface GeneratedMutantsReport {
  stage: string;
  mutants: number;
  killed: number;
  /** Generated mutants that are also correct solutions, according to `survivors.json`. */
  explained: number;
  unexplained: readonly { id: string; place: string }[];
  /** Entries of `survivors.json` whose mutant fails or is no longer generated. */
  stale: readonly string[];
}

/** Runs one of every `oneOf` mutants, always the same ones. Default: all. */
export async function runGeneratedMutants(stage: Stage, pool: Pool, oneOf = 1): Promise<GeneratedMutantsReport> {
  const all = filesOf(stage).flatMap((file) => generateMutants(file).map((mutant) => ({ ...mutant, file })));
  const mutants = all.filter(({ id }) => crc32(id) % oneOf === 0);
  const survives = async ({ file, edit }: GeneratedMutant & { file: string }) => {
    const submission = editedFileUrl(referenceFile(stage), file, edit);
    const verdicts = await pool.run({
      stage: stage.name,
      submission,
      milestones: stage.milestones.map(({ id }) => id),
      randomOptions: { ...defaultRandomOptions, maxReportTurns: 0 },
      once: true,
      mayExhaustMemory: true,
    });
    return verdicts.every(({ outcome }) => !isFound(outcome));
  };
  const fates = await Promise.all(mutants.map(async (mutant) => ({ mutant, survived: await survives(mutant) })));
  const survivors = fates.filter(({ survived }) => survived).map(({ mutant }) => mutant);
  const reasons = new Set(Object.values(equivalentMutants(stage)).flat());
  const [made, tried, alive] = [all, mutants, survivors].map((list) => new Set(list.map(({ id }) => id)));
  return {
    stage: stage.name,
    mutants: mutants.length,
    killed: mutants.length - survivors.length,
    explained: survivors.filter(({ id }) => reasons.has(id)).length,
    unexplained: survivors
      .filter(({ id }) => !reasons.has(id))
      .map(({ id, file, line }) => ({ id, place: `${file}:${line}` })),
    stale: [...reasons].filter((id) => !made?.has(id) || (tried?.has(id) && !alive?.has(id))),
  };
}
