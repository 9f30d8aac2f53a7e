/** Runs the jobs of stage 01 in the current thread. */
import type { Concurrency } from '@weekend/concurrency';
import { ObservedCounter } from '@weekend/concurrency/watched-counter';
import { runStageCode } from '../../stage-errors.ts';
import { CounterInterleaving } from './counter-interleaving.ts';
import type { Job, JobRunner } from './thread-jobs.ts';

let observed: ObservedCounter | undefined;

/** Replaces the functions of `Atomics`. Call this before the submission loads. */
export const observeAtomics = (): void => ObservedCounter.install(() => observed);

export function runJob(stage: Concurrency, job: Job): unknown {
  switch (job.kind) {
    case 'count-primes':
      return stage.countPrimes(job.from, job.to);
    case 'add':
      return stage.addSafely(job.counter, job.times);
    case 'rehearse': {
      const interleaving = new CounterInterleaving(job.interruptions);
      observed = new ObservedCounter(interleaving);
      try {
        stage[job.way](observed.counter, job.times);
        return interleaving.result(observed.seen);
      } finally {
        observed = undefined;
      }
    }
    default:
      return job satisfies never;
  }
}

/** Returns a replacement for threads, which runs their jobs one after another. */
export const withoutThreads = (stage: object): JobRunner => ({
  do: async (job) => runStageCode(() => runJob(stage as Concurrency, job)),
});
