/** A correct file after step 2. `npm run stubs` generates it. */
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
    const scores = [(20 - 10 ** freeCpu - 10 ** freeMemory) / 18];

    const collisions = machine.tasks.filter(({ job }) => job === task.job).length;
    // If the tasks of a job share a machine, one failure stops them all.
    if (collisions > 0) scores.push(-(collisions + 1) / task.count);

    if (task.affinities.length > 0) {
      const matching = task.affinities.filter(({ label }) => machine.labels.includes(label));
      scores.push(
        sum(matching.map(({ weight }) => weight)) / sum(task.affinities.map(({ weight }) => Math.abs(weight))),
      );
    }
    return sum(scores) / scores.length;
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

const sum = (numbers: readonly number[]): number => numbers.reduce((total, number) => total + number, 0);
