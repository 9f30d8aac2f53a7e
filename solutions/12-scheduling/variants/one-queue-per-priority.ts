/** Uses the priority as an array index. As in Borg §2.5, priorities are small and never negative. */
import type { Scheduling, Task } from '@weekend/scheduling';
import { scheduling as reference } from '../scheduling.ts';

export const scheduling: Scheduling = {
  ...reference,
  schedule(machines, queue, limit) {
    const queues: Task[][] = [];
    for (const task of queue) queues[task.priority] = [...(queues[task.priority] ?? []), task];
    return queues.reverse().flatMap((tasks) => reference.schedule(machines, tasks, limit));
  },
};
