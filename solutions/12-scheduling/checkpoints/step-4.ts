/** A correct file after step 4. `npm run stubs` generates it. */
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

  select(machines: readonly Machine[], task: Task, limit: number): string | undefined {
    const candidates: { id: string; score: number }[] = [];
    for (const machine of machines) {
      // Borg §3.4: scoring every machine takes too long. The best of a random sample is usually good enough.
      if (candidates.length === limit) break;
      if (scheduling.fits(machine, task)) candidates.push({ id: machine.id, score: scheduling.score(machine, task) });
    }
    return candidates.sort((a, b) => b.score - a.score)[0]?.id;
  },

  schedule(machines: readonly Machine[], queue: readonly Task[], limit: number): Placement[] {
    // Borg §3.2: in order of arrival, an unimportant task could take the last room from an important one.
    const byPriority = [...queue].sort((a, b) => b.priority - a.priority);
    return byPriority.flatMap((task) => {
      const id = scheduling.select(machines, task, limit);
      const machine = machines.find((each) => each.id === id);
      if (!machine) return [];
      // The task takes its resources at once. Otherwise, the next task could be given the same room.
      start(machine, task);
      return [{ task, machine: machine.id }];
    });
  },

  finish(machine: Machine, taskId: string): void {
    const task = machine.tasks.find(({ id }) => id === taskId);
    // The end of a task can be reported twice, but its resources must be freed only once.
    if (!task) return;
    machine.tasks = machine.tasks.filter((other) => other !== task);
    machine.freeCpu += task.cpu;
    machine.freeMemory += task.memory;
  },

  commit: () => notWritten('commit – start the planned tasks that still fit'),
  preempt: () => notWritten('preempt – choose the tasks to evict for a more important task'),
  probe: () => notWritten('probe – choose the workers that a job asks for their queue lengths'),
  place: () => notWritten('place – assign the tasks to the workers with the shortest queues'),
  nextTask: () => notWritten('nextTask – find the next task for a free slot'),
};

function start(machine: Machine, task: Task): void {
  machine.freeCpu -= task.cpu;
  machine.freeMemory -= task.memory;
  machine.tasks.push(task);
}

const sum = (numbers: readonly number[]): number => numbers.reduce((total, number) => total + number, 0);
