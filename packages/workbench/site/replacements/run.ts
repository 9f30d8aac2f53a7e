/** Replaces the runner's child process by a worker. */

import { defaultLimits } from '@weekend/runner/isolation/limits/time-limits';
import type { runSubmission as runInNode } from '@weekend/runner/isolation/run';
import { displayPath } from '@weekend/workshop/paths';
import { linkSolutions } from '../backend/list-code.ts';
import { callCompiler } from '../compiler/client.ts';
import { runWorker } from '../grader/run-worker.ts';
import { filesOfSubmission } from '../work/files.ts';
import { readableFiles } from './node.ts';

export const runSubmission: typeof runInNode = async (job, limits = defaultLimits, callbacks = {}) => {
  const sources = await filesOfSubmission(job.file);
  readableFiles.set(job.file, sources[displayPath(job.file)] ?? '');
  const [files, solutions] = await Promise.all([callCompiler('compile', sources), linkSolutions()]);
  const request = { job, sources, files, solutions, reportsPosition: false };
  const run = await runWorker(request, limits, callbacks);
  if (run.ending.kind !== 'out-of-time') return run;
  // A page cannot read the stack of a worker. So the job runs again, with code that reports its position.
  return runWorker({ ...request, reportsPosition: true }, limits, callbacks);
};
