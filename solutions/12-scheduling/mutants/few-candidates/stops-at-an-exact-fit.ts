/** Takes a candidate that the task fills completely, even if another one has a better score. */
import type { Scheduling } from '@weekend/scheduling';
import { scheduling as reference } from '../../scheduling.ts';

export const scheduling: Scheduling = {
  ...reference,

  select(machines, task, limit) {
    const candidates = machines.filter((each) => reference.fits(each, task)).slice(0, limit);
    const exact = candidates.find(({ freeCpu, freeMemory }) => freeCpu === task.cpu && freeMemory === task.memory);
    return exact?.id ?? reference.select(machines, task, limit);
  },
};
