/** The code that runs in a `Thread`. */
import { parentPort } from 'node:worker_threads';
import { describeThrown, type Outcome, runMilestone } from '@weekend/grading';
import type { Handlers } from '@weekend/grading/stages';
import { loadSuite } from '@weekend/grading/suites';
import { stageExportName } from '@weekend/protocol';
import { Random } from '@weekend/simulator';
import { limitTurns } from './edited-file.ts';
import type { Proof, ProofOutcome } from './job.ts';

/** Rejected promises of the submission that were not handled. */
const failed: unknown[] = [];
process.on('unhandledRejection', (reason) => failed.push(reason));

/**
 * If a suite starts threads, they import these modules before the submission. `edited-file.ts` lets them load edited
 * files.
 */
const preloads = [new URL('./edited-file.ts', import.meta.url).href];

parentPort?.on('message', async (proof: Proof) => {
  limitTurns(proof.maxTurns);
  failed.length = 0;
  const startTime = performance.now();
  const outcome = await run(proof).catch(suiteThrew);
  parentPort?.postMessage({ outcome, ms: performance.now() - startTime });
});

const suiteThrew = (error: unknown): ProofOutcome => ({
  kind: 'suite-threw',
  message: error instanceof Error ? `${error.stack}` : String(error),
});

/** Makes the results of mutants that call `Math.random` repeatable. */
function seedMathRandom(): void {
  const random = new Random(1, 'Math.random');
  Math.random = () => random.below(2 ** 32) / 2 ** 32;
}

async function run({ stage, submission, milestone: id, randomOptions }: Proof): Promise<Outcome> {
  const milestone = (await loadSuite(stage)).milestones.find((each) => each.id === id);
  if (!milestone) throw new Error(`Cannot run the milestone ${id}: ${stage} does not have it`);
  let module: Record<string, Handlers>;
  seedMathRandom();
  try {
    module = await import(submission);
  } catch (error) {
    return { kind: 'threw', ...describeThrown('threw', String(error)), frames: [], story: [] };
  }
  // Only the first milestone of a submission loads it, and loading can draw numbers.
  seedMathRandom();
  const bench = { submission, preloads, failures: () => failed.splice(0) };
  return runMilestone(milestone, module[stageExportName(stage)] as Handlers, randomOptions, bench);
}
