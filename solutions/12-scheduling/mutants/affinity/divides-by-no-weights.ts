/** Calculates the affinity also for a task without affinities. That is 0 / 0, so the score is NaN. */
import type { Scheduling } from '@weekend/scheduling';
import { scheduling as reference } from '../../scheduling.ts';

export const scheduling: Scheduling = {
  ...reference,
  score: (machine, task) => (task.affinities.length > 0 ? reference.score(machine, task) : Number.NaN),
};
