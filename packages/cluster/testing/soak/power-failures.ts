/** The long power-failure test: simulated clusters lose their power hundreds of times. */

import { setImmediate } from 'node:timers/promises';
import type { Lineup } from '@weekend/workshop/lineup';
import { loadSoftware } from '../../src/simulation/load-software.ts';
import { runPlan } from '../../src/simulation/run-plan.ts';
import { powerFailurePlan } from '../simulation/power-failure-plan.ts';

export interface PowerFailureSoakOptions {
  lineup: Lineup;
  failures: number;
  signal: AbortSignal;
}

const failuresPerCluster = 20;

export async function soakPowerFailures(options: PowerFailureSoakOptions): Promise<{ passed: boolean; line: string }> {
  const software = await loadSoftware(options.lineup);
  let acknowledged = 0;
  for (let seed = 1, failed = 0; failed < options.failures; seed++) {
    // A run does not return to the event loop, which must deliver Ctrl-C.
    await setImmediate(undefined, { signal: options.signal });
    const failures = Math.min(failuresPerCluster, options.failures - failed);
    const { problem, acknowledgedWrites } = await runPlan(powerFailurePlan(seed, failures), software);
    failed += failures;
    acknowledged += acknowledgedWrites;
    if (problem !== undefined)
      return {
        passed: false,
        line: `✘ after ${failed} simulated power failures (seed ${seed}): ${problem.kind} ${problem.detail}`,
      };
  }
  const line = `✔ ${options.failures} simulated power failures lost none of ${acknowledged} acknowledged writes`;
  return { passed: true, line };
}
