/** Machines and tasks for the tests: given ones and random ones. */
import type { Machine, Task } from '@weekend/scheduling';
import type { Random } from '@weekend/simulator';
import { check } from './check.ts';

/** Returns a task with 1 CPU and 1 memory that is the only one of its job, unless `changes` says otherwise. */
export const task = (id: string, changes: Partial<Task> = {}): Task => ({
  id,
  job: `job-of-${id}`,
  count: 1,
  priority: 0,
  cpu: 1,
  memory: 1,
  affinities: [],
  ...changes,
});

/** Returns a machine on which `tasks` run. */
export function machine(id: string, cpu: number, memory: number, tasks: readonly Task[] = []): Machine {
  const empty: Machine = { id, labels: [], cpu, memory, freeCpu: cpu, freeMemory: memory, tasks: [] };
  for (const each of tasks) startTask(empty, each);
  return empty;
}

export function startTask(on: Machine, started: Task): void {
  on.freeCpu -= started.cpu;
  on.freeMemory -= started.memory;
  on.tasks.push(started);
}

export const hasRoom = ({ freeCpu, freeMemory }: Machine, { cpu, memory }: Pick<Task, 'cpu' | 'memory'>): boolean =>
  cpu <= freeCpu && memory <= freeMemory;

const noResources = { cpu: 0, memory: 0 };

export const randomTask = (random: Random, id: string, changes: Partial<Task> = {}): Task =>
  task(id, {
    cpu: randomSize(random),
    memory: randomSize(random),
    ...(random.happens(0.06) && noResources),
    priority: random.pick([0, 1, 2, 2, 10, 100]),
    ...changes,
  });

/** Returns a random multiple of 0.5, because a task can need a part of a CPU, or none. */
const randomSize = (random: Random): number => (random.happens(0.1) ? random.below(2) : random.between(2, 8)) / 2;

/** Returns a machine with up to `most` running tasks. `changes` applies to most of them. */
export function randomMachine(random: Random, id: string, most: number, changes: Partial<Task> = {}): Machine {
  const created = machine(id, random.between(4, 12), random.between(4, 12));
  created.labels = randomLabels(random);
  const count = random.between(0, most);
  for (let i = 1; i <= count; i++) {
    const running = randomTask(random, `${id}-t${i}`, random.happens(0.7) ? changes : {});
    if (hasRoom(created, running)) startTask(created, running);
  }
  return created;
}

/** Sometimes resizes the machine, so that the task needs exactly its free CPU, its free memory, or both. */
export function withExactFit(random: Random, on: Machine, next: Task): Machine {
  const exact = random.pick<string[]>([[], [], [], ['cpu'], ['memory'], ['cpu', 'memory']]);
  const total = (resource: 'cpu' | 'memory'): number =>
    (exact.includes(resource) && on.tasks.reduce((sum, each) => sum + each[resource], next[resource])) || on[resource];
  return { ...machine(on.id, total('cpu'), total('memory'), on.tasks), labels: on.labels };
}

/** Returns up to four machines, some of them full. Their ids are not sorted, and one id is the start of another. */
export const randomMachines = (random: Random, count: number): Machine[] =>
  ['m2', 'm10', 'm1', 'm3']
    .slice(0, count)
    .map((id) => withExactFit(random, randomMachine(random, id, 2), task('t0', noResources)));

const labels = ['ssd', 'gpu', 'gpu2'];
const randomLabels = (random: Random): string[] => labels.filter(() => random.happens(0.5));

/** Returns up to three affinities. Several of them can have the same label. */
export const randomAffinities = (random: Random): Task['affinities'] =>
  randomLabels(random).map(() => ({ label: random.pick(labels), weight: random.pick([-100, -50, 0.5, 50, 100]) }));

export const copyMachine = (original: Machine): Machine => ({ ...original, tasks: [...original.tasks] });

/** Checks the free resources and the tasks of a machine after the student's function `call` has updated it. */
export function checkMachine(actual: Machine, expected: Machine, call: string): void {
  const [tasks, expectedTasks] = [idsOf(actual), idsOf(expected)];
  check(tasks.join() === expectedTasks.join(), 'wrong-tasks', {
    call,
    machine: expected.id,
    tasks,
    expected: expectedTasks,
  });
  for (const resource of ['freeCpu', 'freeMemory'] as const)
    check(Math.abs(actual[resource] - expected[resource]) < 1e-6, 'wrong-resources', {
      call,
      machine: expected.id,
      resource,
      free: actual[resource],
      expected: expected[resource],
    });
  const changed = (['cpu', 'memory', 'labels'] as const).find((key) => `${actual[key]}` !== `${expected[key]}`);
  check(changed === undefined, 'changed-argument', { call, argument: `${expected.id}.${changed}` });
}

const idsOf = ({ tasks }: Machine): string[] => tasks.map(({ id }) => id).sort();
