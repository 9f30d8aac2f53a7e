/** The scenes of stage 12. */
import type { Machine, Scheduling, Task } from '@weekend/scheduling';
import { drawCell, emptyMachine, pack, takeRandom } from '@weekend/scheduling/packing';
import { Random } from '@weekend/simulator';
import { chooseOutcome } from '../../scenes/choose-outcome.ts';
import type { FilledCell, Picture, TaskBlock } from '../../scenes/picture.ts';
import type { Scenes } from '../../scenes/scene.ts';

/** The CPUs of a machine, and its units of memory. */
const capacity = 8;

function task(id: string, size: number, more: Partial<Task> = {}): Task {
  return { id, job: id, count: 1, priority: 0, cpu: size, memory: size, affinities: [], ...more };
}

function machine(id: string, ...tasks: Task[]): Machine {
  const free = tasks.reduce((left, { cpu }) => left - cpu, capacity);
  return { id, labels: [], cpu: capacity, memory: capacity, freeCpu: free, freeMemory: free, tasks };
}

/** Draws the machines. The `arrived` tasks that are on none of them wait. */
function draw(machines: readonly Machine[], arrived: readonly Task[], scores: readonly string[] = []): Picture {
  const blockOf = ({ id, cpu }: Task): TaskBlock => ({ id, cpu, isNew: arrived.some((each) => each.id === id) });
  const placed = machines.flatMap(({ tasks }) => tasks.map(({ id }) => id));
  return {
    kind: 'machines',
    cpu: capacity,
    machines: machines.map(({ id, tasks }, i) => ({
      id,
      tasks: tasks.map(blockOf),
      ...(scores[i] && { score: scores[i] }),
    })),
    waiting: arrived.filter(({ id }) => !placed.includes(id)).map(blockOf),
  };
}

/** Scores a half-full and an empty machine for a task, and puts the task on the better one. */
function placeByScore(stage: Scheduling, arrived: Task): { chosen: string | undefined; picture: Picture } {
  const machines = [machine('m1', task('web-1', 4, { job: 'web', count: 2 })), machine('m2')];
  const scores = machines.map((each): number | undefined => stage.score(each, arrived));
  const [first = 0, second = 0] = scores;
  const chosen = first === second ? undefined : first > second ? 'm1' : 'm2';
  const filled = machines.map((each) => (each.id === chosen ? machine(each.id, ...each.tasks, arrived) : each));
  const texts = scores.map((score) => score?.toFixed(2) ?? '?');
  return { chosen, picture: draw(filled, [arrived], texts) };
}

/** The number of machines that `select` compares for each task. */
const candidates = 11;

/** Places many small tasks on 60 machines, and then 12 tasks that each need a whole machine. */
function fillCell(select: Scheduling['select']): FilledCell {
  const { machines, tasks } = drawCell(new Random(1, 'cell'), 60, 0.6, 12);
  const cell = machines.map(emptyMachine);
  const { unplaced } = pack(cell, tasks, candidates, new Random(1, 'order'), select);
  return { used: cell.map(({ cpu, freeCpu }) => 1 - freeCpu / cpu), waiting: unplaced };
}

export const scenes: Scenes<Scheduling> = {
  'bin-packing': {
    begins: ['fits', 'score'],
    play(stage) {
      const { chosen, picture } = placeByScore(stage, task('mail', 2));
      return chooseOutcome({ before: chosen === undefined, after: chosen === 'm1' }, picture);
    },
  },
  affinity: {
    play(stage) {
      const { chosen, picture } = placeByScore(stage, task('web-2', 2, { job: 'web', count: 2 }));
      return chooseOutcome({ before: chosen === 'm1', after: chosen === 'm2' }, picture);
    },
  },
  'few-candidates': {
    begins: ['select'],
    play(stage) {
      const [random, own] = [fillCell(takeRandom), fillCell((...args) => stage.select(...args))];
      const outcomes = { before: own.used.every((share) => share === 0), after: own.waiting < random.waiting };
      return chooseOutcome(outcomes, { kind: 'cells', random, own });
    },
  },
  'one-pass': {
    begins: ['schedule', 'finish'],
    play(stage) {
      const [m1, tasks] = [machine('m1'), [task('report', 6), task('shop', 6, { priority: 1 })]];
      stage.schedule([m1], [...tasks], 2);
      return chooseOutcome({ before: m1.tasks.length === 0, after: m1.tasks[0]?.id === 'shop' }, draw([m1], tasks));
    },
  },
  'optimistic-commit': {
    begins: ['commit'],
    play(stage) {
      const [m1, tasks] = [machine('m1'), [task('t1', 6), task('t2', 6)]];
      for (const each of tasks) stage.commit({ m1 }, [{ task: each, machine: 'm1' }], 'incremental');
      const { length } = m1.tasks;
      return chooseOutcome({ before: length === 0, after: length === 1, harm: length === 2 }, draw([m1], tasks));
    },
  },
};
