/** Skips full machines, although a task that needs no resources fits there. */
import type { Scheduling } from '@weekend/scheduling';
import { scheduling as reference } from '../../scheduling.ts';

export const scheduling: Scheduling = {
  ...reference,

  schedule: (machines, queue, limit) =>
    reference.schedule(
      machines.filter(({ freeCpu, freeMemory }) => freeCpu > 0 || freeMemory > 0),
      queue,
      limit,
    ),
};
