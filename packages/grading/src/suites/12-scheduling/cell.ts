/** Machines and tasks for the tests: given ones and random ones. */
import type { Machine, Task } from '@weekend/scheduling';
import type { Random } from '@weekend/simulator';
import { check } from './check.ts';
import type { Ids, Plan, Room, Size } from './texts/values.ts';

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

export const hasRoom = ({ freeCpu, freeMemory }: Machine, { cpu, memory }: Size): boolean =>
  cpu <= freeCpu && memory <= freeMemory;

export const roomFor = ({ freeCpu, freeMemory }: Machine, { cpu, memory }: Size): Room => ({
  needs: { cpu, memory },
  free: { cpu: freeCpu, memory: freeMemory },
});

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

/** Checks a machine after the student's function `call` has updated it. `input`: the plan of `commit`, or the task of `finish`. */
export function checkMachine(
  call: string,
  before: Machine,
  actual: Machine,
  expected: Machine,
  input?: Plan | { tasks: Ids },
): void {
  const started = idsOf(expected.tasks.slice(before.tasks.length));
  const update = <Value>(read: (each: Machine) => Value) => ({
    call,
    machine: before.id,
    tasks: started,
    ...input,
    before: read(before),
    after: read(actual),
    expected: read(expected),
  });
  const ids = update(({ tasks }) => idsOf(tasks).sort());
  check(ids.after.join() === ids.expected.join(), 'wrong-tasks', ids);
  for (const resource of ['freeCpu', 'freeMemory'] as const) {
    const free = update((each) => each[resource]);
    check(Math.abs(free.after - free.expected) < 1e-6, 'wrong-resources', { ...free, resource });
  }
  const changed = (['cpu', 'memory', 'labels'] as const).find((key) => `${actual[key]}` !== `${expected[key]}`);
  check(changed === undefined, 'changed-argument', { call, argument: `${expected.id}.${changed}` });
}

export const idsOf = (items: readonly { id: string }[]): string[] => items.map(({ id }) => id);
