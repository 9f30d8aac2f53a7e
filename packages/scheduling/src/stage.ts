/**
 * Stage 12: the types of a cluster scheduler, with the terms of Borg (2015), Omega (2013), Sparrow (2013) and Nomad.
 */

export interface Task {
  /** Unique for each task. */
  id: string;
  /** The job that the task belongs to. */
  job: string;
  /** The number of tasks of the job. */
  count: number;
  /** A higher number is more important. */
  priority: number;
  /** The CPU that the task needs, in the units of the machines. */
  cpu: number;
  /** The memory that the task needs, in the units of the machines. */
  memory: number;
  /** Labels of machines that the task prefers or avoids. */
  affinities: readonly {
    /** One of the `labels` of a machine. */
    label: string;
    /** Above 0 if the task prefers the label, below 0 if it avoids it. */
    weight: number;
  }[];
}

export interface Machine {
  /** Unique for each machine. */
  id: string;
  /** The properties that the `affinities` of a task refer to. */
  labels: readonly string[];
  /** The machine's total CPU. */
  cpu: number;
  /** The machine's total memory. */
  memory: number;
  /** The CPU that no task uses. */
  freeCpu: number;
  /** The memory that no task uses. */
  freeMemory: number;
  /** The tasks that run on the machine. */
  tasks: Task[];
}

/** A task and the id of the machine that it runs on, or should run on. */
export interface Placement {
  /** The task that is placed. */
  task: Task;
  /** The id of the machine. */
  machine: string;
}

/**
 * Whether one conflict rejects the whole plan (for jobs whose tasks depend on each other), or only the placement in
 * conflict.
 */
export type CommitMode = 'all-or-nothing' | 'incremental';

/** The functions that a student writes. The stub describes what each of them does. */
export interface Scheduling {
  fits(machine: Machine, task: Task): boolean;
  score(machine: Machine, task: Task): number;
  select(machines: readonly Machine[], task: Task, limit: number): string | undefined;
  schedule(machines: readonly Machine[], queue: readonly Task[], limit: number): Placement[];
  finish(machine: Machine, taskId: string): void;
  commit(cell: Record<string, Machine>, plan: readonly Placement[], mode: CommitMode): Placement[];
  preempt(machine: Machine, task: Task): string[] | undefined;
  probe(draws: readonly number[], tasks: number): number[];
  place(workers: readonly number[], queueLengths: readonly number[], tasks: number): number[];
  nextTask(reservations: string[], requestTask: (job: string) => string | undefined): string | undefined;
}
