/** Of tasks with equal priority, starts the one with the smaller id first. */
import type { Scheduling } from '@weekend/scheduling';
import { scheduling as reference } from '../../scheduling.ts';

export const scheduling: Scheduling = {
  ...reference,
  schedule: (machines, queue, limit) =>
    reference.schedule(
      machines,
      queue.toSorted((a, b) => (a.id < b.id ? -1 : 1)),
      limit,
    ),
};
