/** A thread of the grader. Loads the submission with all restrictions, and runs one job after another. */
import { parentPort, workerData } from 'node:worker_threads';
import type { Concurrency } from '@weekend/concurrency';
import { observeAtomics, runJob } from './run-job.ts';
import type { Job, SerializedError, Start, ThreadResponse } from './thread-jobs.ts';

const port = parentPort as NonNullable<typeof parentPort>;
const { submission, preloads }: Start = workerData;
// The original functions, saved before the submission loads. The submission gets functions that record each call instead.
const { add, load, wait, notify } = Atomics;

observeAtomics();

const say = (report: ThreadResponse): void => port.postMessage(report);

for (const preload of preloads) await import(preload);
try {
  const { concurrency: stage } = await import(submission);
  port.on('message', (job: Job) => say(done(stage, job)));
  say({ kind: 'ready' });
} catch (error) {
  say({ kind: 'threw', error: thrown(error) });
}

function done(stage: Concurrency, job: Job): ThreadResponse {
  try {
    if (job.kind === 'add') meet(job.gate, job.all);
    return { kind: 'done', value: runJob(stage, job) };
  } catch (error) {
    return { kind: 'threw', error: thrown(error) };
  }
}

/** Waits until all threads have reached the gate. */
function meet(gate: Int32Array, all: number): void {
  add(gate, 0, 1);
  notify(gate, 0);
  for (let here = load(gate, 0); here < all; here = load(gate, 0)) wait(gate, 0, here);
}

function thrown(error: unknown): SerializedError {
  if (!(error instanceof Error)) return { name: 'Error', message: String(error), stack: '' };
  const { name, message, stack = '' } = error;
  return { name, message, stack };
}
