/** The thread that grades submissions, one after another. */
import { parentPort } from 'node:worker_threads';
import { stageExportName } from '@weekend/protocol';
import { runMilestone } from '../run-milestone.ts';
import { defaultRandomOptions } from '../suite.ts';
import { loadSuite } from '../suites.ts';
import type { Proof } from './grade-isolated.ts';

const failed: unknown[] = [];
process.on('unhandledRejection', (reason) => failed.push(reason));

parentPort?.on('message', async ({ stage, submission, milestone: id, randomOptions }: Proof) => {
  const suite = await loadSuite(stage);
  const milestone = suite.milestones.find((each) => each.id === id);
  if (!milestone) throw new Error(`Cannot run the milestone ${id}: ${stage} does not have it`);
  const module = await import(submission);
  const environment = { submission, preloads: [], failures: () => failed.splice(0) };
  parentPort?.postMessage(
    await runMilestone(
      milestone,
      module[stageExportName(stage)],
      { ...defaultRandomOptions, ...randomOptions },
      environment,
    ),
  );
});
