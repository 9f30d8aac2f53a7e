/** Counts all resources, but lets the task wait if no CPU would be left over. */
import type { Scheduling } from '@weekend/scheduling';
import { scheduling as reference } from '../../scheduling.ts';

export const scheduling: Scheduling = {
  ...reference,
  preempt(machine, task) {
    const lower = machine.tasks.filter(({ priority }) => priority < task.priority);
    const cpu = lower.reduce((sum, each) => sum + each.cpu, machine.freeCpu);
    return cpu <= task.cpu ? undefined : reference.preempt(machine, task);
  },
};
