/** The code that runs in a `GradingThread`. */
import { parentPort, workerData } from 'node:worker_threads';
import { stageExportName } from '@weekend/protocol';
import { loadSuite } from '../load-suite.ts';
import { describeThrown, type Outcome, runMilestone } from '../run-milestone.ts';
import type { Handlers } from '../stage-definition.ts';
import { defaultRandomOptions } from '../suite.ts';
import type { ThreadOutcome, ThreadRequest } from './grading-thread.ts';
import { seedMathRandom } from './seed-math-random.ts';

/** Rejected promises of the submission that were not handled. */
const failed: unknown[] = [];
process.on('unhandledRejection', (reason) => failed.push(reason));

const preloads: readonly string[] = workerData;
const preloaded = await Promise.all(preloads.map((url) => import(url)));

parentPort?.on('message', async (request: ThreadRequest) => {
  for (const { prepareMilestone } of preloaded) prepareMilestone?.(request);
  failed.length = 0;
  const startTime = performance.now();
  const outcome = await run(request).catch(suiteThrew);
  parentPort?.postMessage({ outcome, ms: performance.now() - startTime });
});

const suiteThrew = (error: unknown): ThreadOutcome => ({
  kind: 'suite-threw',
  message: error instanceof Error ? `${error.stack}` : String(error),
});

async function run({ stage, submission, milestone: id, randomOptions }: ThreadRequest): Promise<Outcome> {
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
  const environment = { submission, preloads, failures: () => failed.splice(0) };
  const handlers = module[stageExportName(stage)] as Handlers;
  return runMilestone(milestone, handlers, { ...defaultRandomOptions, ...randomOptions }, environment);
}
