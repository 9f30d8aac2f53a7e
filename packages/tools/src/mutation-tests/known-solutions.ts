/**
 * Runs the mutants and variants beside a reference solution. Each mutant must fail in its milestone, and each variant must pass
 * all milestones.
 */
import { basename, join } from 'node:path';
import { defaultRandomOptions, type StoppedSearch } from '@weekend/grading';
import type { ThreadOutcome } from '@weekend/grading/grading-thread';
import { findMutants } from '@weekend/grading/mutants';
import { referenceFile, type Stage } from '@weekend/workshop/stages';
import { isFound, type Verdict } from './job.ts';
import type { Pool } from './pool.ts';
import { solutionFolder, urlOf, variantNames } from './solution-files.ts';

export interface MutantRun {
  name: string;
  /** The milestone that must find the mistake. */
  milestone: string;
  /** The results of this milestone, or of all milestones if the whole suite ran. */
  verdicts: readonly Verdict[];
}

export interface KnownSolutions {
  stage: string;
  mutants: readonly MutantRun[];
  /** Correct solutions that failed, including the reference if it did. */
  accused: readonly { name: string; milestone: string; why: string }[];
  variants: number;
  /** The searches of the reference that stopped at their budget. */
  stoppedSearches: readonly ({ milestone: string } & StoppedSearch)[];
}

export interface Options {
  seed?: number;
  seeds?: number;
  /** Whether to run every mutant against every milestone, to find milestones that no mutant needs. */
  whole?: boolean;
}

export async function testKnownSolutions(
  stage: Stage,
  pool: Pool,
  { seed = defaultRandomOptions.seed, seeds = defaultRandomOptions.seeds, whole }: Options = {},
) {
  const all = stage.milestones.map(({ id }) => id);
  const found = findMutants(solutionFolder(stage));
  const grade = (file: string, milestones: readonly string[], neverReturnsIn?: string) =>
    pool.run({
      stage: stage.name,
      submission: urlOf(file),
      milestones,
      randomOptions: { seed, seeds, listsStoppedSearches: true },
      neverReturnsIn,
    });

  const mutants = found.map(async ({ name, milestone, file, neverReturns }): Promise<MutantRun> => {
    const verdicts = all.includes(milestone)
      ? await grade(file, whole ? all : [milestone], neverReturns ? milestone : undefined)
      : [];
    return { name, milestone, verdicts };
  });
  const variants = variantNames(stage);
  const right = [
    referenceFile(stage),
    ...variants.map((name) => join(solutionFolder(stage), 'variants', `${name}.ts`)),
  ];
  const ofRight = right.map(async (file) => {
    // A variant that fails an optional milestone is also a mutant of that milestone, with the same name.
    const optional = found.find(({ name }) => name === basename(file, '.ts'))?.milestone;
    const required = all.filter((id) => id !== optional);
    const name = file.slice(solutionFolder(stage).length + 1);
    return (await grade(file, required)).map((verdict) => ({ name, ...verdict }));
  });
  const [ofMutants, verdicts] = await Promise.all([Promise.all(mutants), Promise.all(ofRight)]);

  const result: KnownSolutions = {
    stage: stage.name,
    mutants: ofMutants,
    accused: verdicts
      .flat()
      .filter(({ outcome }) => outcome.kind !== 'passed' && outcome.kind !== 'not-written')
      .map(({ name, milestone, outcome }) => ({ name, milestone, why: formatReason(outcome) })),
    variants: right.length,
    stoppedSearches: (verdicts[0] ?? []).flatMap(({ milestone, outcome }) =>
      outcome.kind === 'passed' ? (outcome.stoppedSearches ?? []).map((search) => ({ milestone, ...search })) : [],
    ),
  };
  return result;
}

/** Returns how the mutant failed in its milestone, or undefined if this milestone did not find the mistake. */
export function findKillingFailure({ milestone, verdicts }: MutantRun): Verdict | undefined {
  return verdicts.find((verdict) => verdict.milestone === milestone && isFound(verdict.outcome));
}

export const passesSuite = ({ mutants, accused }: KnownSolutions): boolean =>
  mutants.every((mutant) => findKillingFailure(mutant)) && accused.length === 0;

/** Returns why the milestone failed, in one line. */
export function formatReason(outcome: ThreadOutcome): string {
  switch (outcome.kind) {
    case 'passed':
      return 'passed';
    case 'broken':
      return outcome.broken.message;
    case 'not-written':
    case 'not-tested':
    case 'threw':
    case 'ended':
    case 'suite-threw':
      return outcome.message;
    default:
      return outcome satisfies never;
  }
}
