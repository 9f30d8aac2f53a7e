/** Starts the right tasks in the right order, but does not add them to its result. */
import type { Scheduling } from '@weekend/scheduling';
import { scheduling as reference } from '../../scheduling.ts';

export const scheduling: Scheduling = {
  ...reference,
  schedule(machines, queue, limit) {
    reference.schedule(machines, queue, limit);
    return [];
  },
};
