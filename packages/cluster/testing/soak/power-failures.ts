/** The long power-failure test: simulated clusters lose their power hundreds of times. */
import type { Lineup } from '@weekend/workshop/lineup';
import { loadStages } from '../power-failure/load-stages.ts';
import { simulatePowerFailures } from '../power-failure/power-failures.ts';

export interface PowerFailureSoakOptions {
  lineup: Lineup;
  failures: number;
  signal: AbortSignal;
}

const failuresPerCluster = 20;

export async function soakPowerFailures(options: PowerFailureSoakOptions): Promise<{ passed: boolean; line: string }> {
  const stages = await loadStages(options.lineup);
  let acknowledged = 0;
  for (let seed = 1, failed = 0; failed < options.failures; seed++) {
    options.signal.throwIfAborted();
    const failures = Math.min(failuresPerCluster, options.failures - failed);
    const result = await simulatePowerFailures({ stages, seed, failures });
    failed += failures;
    acknowledged += result.acknowledged;
    const [problem] = result.problems;
    if (problem !== undefined)
      return { passed: false, line: `✘ after ${failed} simulated power failures (seed ${seed}): ${problem}` };
  }
  const line = `✔ ${options.failures} simulated power failures lost none of ${acknowledged} acknowledged writes`;
  return { passed: true, line };
}
