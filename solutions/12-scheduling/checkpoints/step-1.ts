/** A correct file after step 1. `npm run stubs` generates it. */
import { notWritten } from '@weekend/protocol';
import type { CommitMode, Machine, Placement, Scheduling, Task } from '@weekend/scheduling';

export const scheduling: Scheduling = {
  fits(machine: Machine, task: Task): boolean {
    return task.cpu <= machine.freeCpu && task.memory <= machine.freeMemory;
  },

  score(machine: Machine, task: Task): number {
    // Borg §3.2: tight packing keeps other machines free for large tasks. The formula itself is Nomad's.
    // It uses both resources, because free CPU is useless on a machine without free memory.
    const freeCpu = (machine.freeCpu - task.cpu) / machine.cpu;
    const freeMemory = (machine.freeMemory - task.memory) / machine.memory;
    return (20 - 10 ** freeCpu - 10 ** freeMemory) / 18;
  },

  select: () => notWritten('select – choose the best of a few machines that have room for the task'),
  schedule: () => notWritten('schedule – start the tasks in the queue that fit on a machine'),
  finish: () => notWritten('finish – remove a finished task from its machine, and free its resources'),
  commit: () => notWritten('commit – start the planned tasks that still fit'),
  preempt: () => notWritten('preempt – choose the tasks to evict for a more important task'),
  probe: () => notWritten('probe – choose the workers that a job asks for their queue lengths'),
  place: () => notWritten('place – assign the tasks to the workers with the shortest queues'),
  nextTask: () => notWritten('nextTask – find the next task for a free slot'),
};
