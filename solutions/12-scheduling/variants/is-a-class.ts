/** Methods of a class that call each other through `this`. */
import type { CommitMode, Machine, Placement, Scheduling, Task } from '@weekend/scheduling';

class Scheduler implements Scheduling {
  fits({ freeCpu, freeMemory }: Machine, { cpu, memory }: Task): boolean {
    return !(cpu > freeCpu || memory > freeMemory);
  }

  score(machine: Machine, task: Task): number {
    let total = (20 - 10 ** this.#free(machine, task, 'cpu') - 10 ** this.#free(machine, task, 'memory')) / 18;
    let applying = 1;
    let collisions = 0;
    for (const { job } of machine.tasks) if (job === task.job) collisions += 1;
    if (collisions > 0) {
      total -= (collisions + 1) / task.count;
      applying += 1;
    }
    let [matching, all] = [0, 0];
    for (const { label, weight } of task.affinities) {
      all += Math.abs(weight);
      if (machine.labels.includes(label)) matching += weight;
    }
    if (all > 0) {
      total += matching / all;
      applying += 1;
    }
    return total / applying;
  }

  #free(machine: Machine, task: Task, what: 'cpu' | 'memory'): number {
    const used = machine[what] - (what === 'cpu' ? machine.freeCpu : machine.freeMemory);
    return 1 - (used + task[what]) / machine[what];
  }

  /** If several machines are equally good, returns the last one. */
  select(machines: readonly Machine[], task: Task, limit: number): string | undefined {
    let [seen, best, id] = [0, Number.NEGATIVE_INFINITY, undefined as string | undefined];
    for (const machine of machines) {
      if (!this.fits(machine, task)) continue;
      const score = this.score(machine, task);
      if (score >= best) [best, id] = [score, machine.id];
      seen += 1;
      if (seen >= limit) return id;
    }
    return id;
  }

  /** Schedules one priority after another. */
  schedule(machines: readonly Machine[], queue: readonly Task[], limit: number): Placement[] {
    const placements = new Map<string, Placement>();
    const priorities = [...new Set(queue.map(({ priority }) => priority))].sort((a, b) => b - a);
    for (const priority of priorities)
      for (const task of queue)
        if (task.priority === priority) {
          const machine = this.select(machines, task, limit);
          if (machine === undefined) continue;
          this.#start(machines.find(({ id }) => id === machine) as Machine, task);
          placements.set(task.id, { machine, task });
        }
    // Returns the placements in the order in which the tasks arrived.
    return queue.flatMap(({ id }) => placements.get(id) ?? []);
  }

  #start(machine: Machine, task: Task): void {
    machine.tasks = [task, ...machine.tasks];
    machine.freeCpu -= task.cpu;
    machine.freeMemory -= task.memory;
  }

  finish(machine: Machine, taskId: string): void {
    const index = machine.tasks.findIndex(({ id }) => id === taskId);
    if (index < 0) return;
    for (const { cpu, memory } of machine.tasks.splice(index, 1)) {
      machine.freeCpu += cpu;
      machine.freeMemory += memory;
    }
  }

  /** For `all-or-nothing`, tries the plan on a copy of the cell first. */
  commit(cell: Record<string, Machine>, plan: readonly Placement[], mode: CommitMode): Placement[] {
    if (mode === 'all-or-nothing' && this.commit(copyCell(cell), plan, 'incremental').length > 0) return plan.slice();
    const rejected: Placement[] = [];
    for (const placement of plan) {
      const machine = cell[placement.machine];
      if (machine !== undefined && this.fits(machine, placement.task)) this.#start(machine, placement.task);
      else rejected.unshift(placement);
    }
    return rejected;
  }

  preempt(machine: Machine, task: Task): string[] | undefined {
    const trial = copyMachine(machine);
    const victims = trial.tasks.filter(({ priority }) => priority < task.priority);
    for (const { id } of victims) this.finish(trial, id);
    if (!this.fits(trial, task)) return undefined;
    this.#start(trial, task);
    victims.sort((a, b) => b.priority - a.priority);
    return victims.flatMap((victim) => {
      if (!this.fits(trial, victim)) return [victim.id];
      this.#start(trial, victim);
      return [];
    });
  }

  probe(draws: readonly number[], tasks: number): number[] {
    return draws.filter((worker, i) => draws.indexOf(worker) === i).slice(-2 * tasks);
  }

  place(workers: readonly number[], queueLengths: readonly number[], tasks: number): number[] {
    const positions = [...workers.keys()].sort((a, b) => (queueLengths[a] as number) - (queueLengths[b] as number));
    return positions.slice(0, tasks).map((position) => workers[position] as number);
  }

  nextTask(reservations: string[], requestTask: (job: string) => string | undefined): string | undefined {
    const [job] = reservations.splice(0, 1);
    if (job === undefined) return undefined;
    return requestTask(job) ?? this.nextTask(reservations, requestTask);
  }
}

const copyMachine = (machine: Machine): Machine => ({ ...machine, tasks: [...machine.tasks] });

const copyCell = (cell: Record<string, Machine>): Record<string, Machine> =>
  Object.fromEntries(Object.entries(cell).map(([id, machine]) => [id, copyMachine(machine)]));

export const scheduling: Scheduling = new Scheduler();
