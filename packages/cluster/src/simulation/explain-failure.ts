/** Finds the fewest faults that cause a failure, and the stage whose reference solution makes it disappear. */
import type { Lineup } from '@weekend/workshop/lineup';
import type { Plan } from './plan.ts';
import { referenceLineup } from './reference-lineup.ts';
import type { RunResult } from './run-context.ts';

type Run = (plan: Plan, lineup: Lineup) => Promise<RunResult>;

export interface FailedRun {
  plan: Plan;
  result: RunResult;
}

export interface Explanation extends FailedRun {
  /** The stages for which the reference solution alone makes the failure disappear. */
  stages: string[];
  failsWithReferences: boolean;
}

/** Another file changes the timing of a run, which can hide a failure by chance. So up to this many seeds test each stage. */
const maxTries = 20;

export async function explainFailure(run: Run, lineup: Lineup, failed: FailedRun): Promise<Explanation> {
  // Each further run with an endless loop would take until its timeout.
  const isEndless = failed.result.problem?.kind === 'no-result';
  const { plan, result } = isEndless ? failed : await simplify(run, lineup, failed);
  if ((await run(plan, referenceLineup)).problem) return { plan, result, stages: [], failsWithReferences: true };
  const suspects = new Map(Object.entries(referenceLineup).filter(([stage, file]) => lineup[stage] !== file));
  for (let i = 0; i < maxTries && suspects.size > 1; i++)
    for (const [stage, file] of suspects)
      if (
        (await run({ ...plan, seed: plan.seed + i }, { ...lineup, [stage]: file })).problem?.kind ===
        result.problem?.kind
      )
        suspects.delete(stage);
  return { plan, result, stages: [...suspects.keys()], failsWithReferences: false };
}

/** Tries the usual first start, and then removes faults and steps. */
async function simplify(run: Run, lineup: Lineup, failed: FailedRun): Promise<FailedRun> {
  const plan: Plan = { ...failed.plan, firstStart: 'prepared' };
  const result = await run(plan, lineup);
  let best = result.problem?.kind === failed.result.problem?.kind ? { plan, result } : failed;
  for (const list of ['steps', 'faults'] as const) best = await removeFaults(run, lineup, best, list);
  return best;
}

/** Removes groups of faults or steps, and then single ones, until the problem needs each remaining one. */
async function removeFaults(run: Run, lineup: Lineup, failed: FailedRun, list: 'faults' | 'steps'): Promise<FailedRun> {
  let best = failed;
  for (let size = best.plan[list].length; size > 0;) {
    const before = best;
    for (let end = best.plan[list].length; end > 0; end -= size) {
      const plan = { ...best.plan, [list]: best.plan[list].filter((_, i) => i < end - size || i >= end) };
      const result = await run(plan, lineup);
      if (result.problem?.kind === failed.result.problem?.kind) best = { plan, result };
    }
    if (size > 1 || best === before) size = Math.floor(size / 2);
  }
  return best;
}
