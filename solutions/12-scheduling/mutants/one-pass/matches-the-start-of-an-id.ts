/** Removes `t10` when the end of `t1` is reported again. */
import type { Scheduling } from '@weekend/scheduling';
import { scheduling as reference } from '../../scheduling.ts';

export const scheduling: Scheduling = {
  ...reference,

  finish: (machine, taskId) =>
    reference.finish(machine, machine.tasks.find(({ id }) => id.startsWith(taskId))?.id ?? taskId),
};
