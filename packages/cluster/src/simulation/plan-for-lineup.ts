/** Chooses the checks that `weekend cluster simulate` makes. */
import type { Lineup } from '@weekend/workshop/lineup';
import { type Plan, planOf } from './plan.ts';
import { referenceLineup } from './reference-lineup.ts';

/** Returns the plan of a seed. With a student's file, it leaves out the probe of the provided code, whose failure could blame this file. */
export function planForLineup(seed: number, lineup: Lineup): Plan {
  const plan = planOf(seed);
  const hasOnlyReferences = Object.entries(referenceLineup).every(([stage, file]) => lineup[stage] === file);
  return hasOnlyReferences ? plan : { ...plan, probes: plan.probes.filter((probe) => probe !== 'members') };
}
