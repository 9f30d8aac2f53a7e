/** Removes the trace from a result unless the job needs it, because a trace can have many megabytes. */
import type { Outcome } from '@weekend/grading';
import type { Job } from './events.ts';

/**
 * About 5 MB of JSON. Sending a much larger trace can exceed the time limit of its milestone.
 * Without its trace, the page lists the events of a failure, and draws no diagram.
 */
const maxValues = 500_000;

export function withoutTrace(outcome: Outcome): Outcome {
  if (outcome.kind === 'threw') return { ...outcome, trace: undefined };
  return outcome.kind === 'broken' ? { ...outcome, broken: { ...outcome.broken, trace: undefined } } : outcome;
}

/** Returns whether the job's result includes this trace, or the trace of this outcome. */
export function needsTrace(job: Pick<Job, 'trace'>, data: unknown): boolean {
  if (job.trace !== 'if-small') return job.trace === true;
  const values = [data];
  for (const value of values) {
    if (values.length > maxValues) return false;
    if (typeof value === 'object' && value !== null) for (const part of Object.values(value)) values.push(part);
  }
  return true;
}
