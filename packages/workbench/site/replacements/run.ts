/** Replaces the runner's child process by a worker. */

import { defaultLimits } from '@weekend/runner/isolation/limits/time-limits';
import type { runSubmission as runInNode } from '@weekend/runner/isolation/run';
import { callCompiler } from '../../app/compiler/client.ts';
import { linkSolutions } from '../backend/list-code.ts';
import { runWorker } from '../grader/run-worker.ts';
import { texts } from '../texts.ts';
import { filesOfSubmission } from '../work/files.ts';

export const runSubmission: typeof runInNode = async (job, limits = defaultLimits, callbacks = {}) => {
  const sources = await filesOfSubmission(job.file);
  const [files, solutions] = await Promise.all([callCompiler('compile', sources), linkSolutions()]);
  return runWorker(
    { job, sources, files, solutions, reportsPosition: false },
    limits,
    callbacks,
    texts.peek().notLoaded,
  );
};
