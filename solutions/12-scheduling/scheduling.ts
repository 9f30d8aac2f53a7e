/** 12 · Scheduling. */
import type { CommitMode, Machine, Placement, Scheduling, Task } from '@weekend/scheduling';

export const scheduling: Scheduling = {
  // step 1
  /** Returns whether the machine has enough free CPU and enough free memory for the task. */
  fits(machine: Machine, task: Task): boolean {
    // stub: check whether a task fits on a machine
    return task.cpu <= machine.freeCpu && task.memory <= machine.freeMemory;
  },

  // step 1
  /** Returns the mean of the scores that apply: bin packing, anti-affinity, affinity. The formulas are in README.md. */
  score(machine: Machine, task: Task): number {
    // stub: calculate how suitable a machine is for a task
    // why: Borg §3.2: tight packing keeps other machines free for large tasks. The formula itself is Nomad's.
    // why: It uses both resources, because free CPU is useless on a machine without free memory.
    const freeCpu = (machine.freeCpu - task.cpu) / machine.cpu;
    const freeMemory = (machine.freeMemory - task.memory) / machine.memory;
    // step 1 only: return (20 - 10 ** freeCpu - 10 ** freeMemory) / 18;
    // step 2
    const scores = [(20 - 10 ** freeCpu - 10 ** freeMemory) / 18];

    // step 2
    const collisions = machine.tasks.filter(({ job }) => job === task.job).length;
    // step 2
    // why: If the tasks of a job share a machine, one failure stops them all.
    if (collisions > 0) scores.push(-(collisions + 1) / task.count);

    // step 2
    if (task.affinities.length > 0) {
      const matching = task.affinities.filter(({ label }) => machine.labels.includes(label));
      scores.push(
        sum(matching.map(({ weight }) => weight)) / sum(task.affinities.map(({ weight }) => Math.abs(weight))),
      );
    }
    // step 2
    return sum(scores) / scores.length;
  },

  // step 3
  /** Returns the id of the best among the first `limit` machines that have room. The machines are in random order. */
  select(machines: readonly Machine[], task: Task, limit: number): string | undefined {
    // stub: choose the best of a few machines that have room for the task
    const candidates: { id: string; score: number }[] = [];
    for (const machine of machines) {
      // why: Borg §3.4: scoring every machine takes too long. The best of a random sample is usually good enough.
      if (candidates.length === limit) break;
      if (scheduling.fits(machine, task)) candidates.push({ id: machine.id, score: scheduling.score(machine, task) });
    }
    return candidates.sort((a, b) => b.score - a.score)[0]?.id;
  },

  // step 4
  /** Starts the tasks that fit, the highest priority first, then in order of arrival. Updates the machines. */
  schedule(machines: readonly Machine[], queue: readonly Task[], limit: number): Placement[] {
    // stub: start the tasks in the queue that fit on a machine
    // why: Borg §3.2: in order of arrival, an unimportant task could take the last room from an important one.
    const byPriority = [...queue].sort((a, b) => b.priority - a.priority);
    return byPriority.flatMap((task) => {
      const id = scheduling.select(machines, task, limit);
      const machine = machines.find((each) => each.id === id);
      if (!machine) return [];
      // why: The task takes its resources at once. Otherwise, the next task could be given the same room.
      start(machine, task);
      return [{ task, machine: machine.id }];
    });
  },

  // step 4
  /** Removes a task that has ended, and frees its resources. Is sometimes called twice for one task. */
  finish(machine: Machine, taskId: string): void {
    // stub: remove a finished task from its machine, and free its resources
    const task = machine.tasks.find(({ id }) => id === taskId);
    // why: The end of a task can be reported twice, but its resources must be freed only once.
    if (!task) return;
    machine.tasks = machine.tasks.filter((other) => other !== task);
    machine.freeCpu += task.cpu;
    machine.freeMemory += task.memory;
  },

  // step 5
  /** Applies a plan that was made with an older copy of `cell`. Returns the placements that it rejects. */
  commit(cell: Record<string, Machine>, plan: readonly Placement[], mode: CommitMode): Placement[] {
    // stub: start the planned tasks that still fit
    const started: { machine: Machine; task: Task }[] = [];
    const rejected: Placement[] = [];
    for (const placement of plan) {
      const { task } = placement;
      const machine = cell[placement.machine];
      // why: Omega §3.4: the plan comes from an outdated copy, so another scheduler may have taken the room.
      if (machine && scheduling.fits(machine, task)) {
        start(machine, task);
        started.push({ machine, task });
      } else rejected.push(placement);
    }
    if (mode === 'incremental' || rejected.length === 0) return rejected;
    // why: Omega §3.4: this job needs all of its tasks. A part of it would only occupy resources.
    for (const { machine, task } of started) scheduling.finish(machine, task.id);
    return [...plan];
  },

  /** Returns the ids of the tasks to evict for the new task, or undefined if the new task must wait. */
  preempt(machine: Machine, task: Task): string[] | undefined {
    // stub: choose the tasks to evict for a more important task
    const lessImportant = machine.tasks.filter(({ priority }) => priority < task.priority);
    let cpu = machine.freeCpu + sum(lessImportant.map((each) => each.cpu)) - task.cpu;
    let memory = machine.freeMemory + sum(lessImportant.map((each) => each.memory)) - task.memory;
    if (cpu < 0 || memory < 0) return undefined;

    const victims: string[] = [];
    // Checks the most important tasks first, so that they can stay.
    for (const each of lessImportant.sort((a, b) => b.priority - a.priority)) {
      if (each.cpu <= cpu && each.memory <= memory) {
        cpu -= each.cpu;
        memory -= each.memory;
      } else victims.push(each.id);
    }
    return victims;
  },

  /** Returns the workers to probe, 2 for each task. `draws` are random worker numbers; some occur twice. */
  probe(draws: readonly number[], tasks: number): number[] {
    // stub: choose the workers that a job asks for their queue lengths
    return [...new Set(draws)].slice(0, 2 * tasks);
  },

  /** Returns a worker for each task: those with the shortest queues. `queueLengths[i]` belongs to `workers[i]`. */
  place(workers: readonly number[], queueLengths: readonly number[], tasks: number): number[] {
    // stub: assign the tasks to the workers with the shortest queues
    const probed = workers.map((worker, i) => ({ worker, queueLength: queueLengths[i] as number }));
    const shortestFirst = probed.sort((a, b) => a.queueLength - b.queueLength);
    return shortestFirst.slice(0, tasks).map(({ worker }) => worker);
  },

  /** A slot is free. Takes the oldest reservation whose job still has a task, and returns the task. */
  nextTask(reservations: string[], requestTask: (job: string) => string | undefined): string | undefined {
    // stub: find the next task for a free slot
    for (let job = reservations.shift(); job !== undefined; job = reservations.shift()) {
      const task = requestTask(job);
      if (task !== undefined) return task;
    }
    return undefined;
  },
};

function start(machine: Machine, task: Task): void {
  machine.freeCpu -= task.cpu;
  machine.freeMemory -= task.memory;
  machine.tasks.push(task);
}

const sum = (numbers: readonly number[]): number => numbers.reduce((total, number) => total + number, 0);
