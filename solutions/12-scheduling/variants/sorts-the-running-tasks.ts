/** Sorts the tasks of the caller's machine instead of a copy. */
import type { Scheduling } from '@weekend/scheduling';
import { scheduling as reference } from '../scheduling.ts';

export const scheduling: Scheduling = {
  ...reference,

  preempt(machine, task) {
    machine.tasks.sort((a, b) => a.priority - b.priority);
    return reference.preempt(machine, task);
  },
};
