/** The scenes of stage 12. Each machine has 8 CPUs and 8 units of memory. */
import type { Machine, Scheduling, Task } from '@weekend/scheduling';
import type { Scenes } from '../../scenes/scene.ts';
import { tableRun } from '../../scenes/table-run.ts';

function task(id: string, size: number, more: Partial<Task> = {}): Task {
  return { id, job: id, count: 1, priority: 0, cpu: size, memory: size, affinities: [], ...more };
}

function machine(id: string, ...tasks: Task[]): Machine {
  const free = tasks.reduce((left, { cpu }) => left - cpu, 8);
  return { id, labels: [], cpu: 8, memory: 8, freeCpu: free, freeMemory: free, tasks };
}

/** Returns a table of the machines, with one more column if `cell` is given. */
const rowsOf = (machines: readonly Machine[], cell?: (machine: Machine) => string): string[][] => [
  ['', 'freeCpu', 'tasks', ...(cell ? ['score'] : [])],
  ...machines.map((each) => [
    each.id,
    `${each.freeCpu}/8`,
    each.tasks.map(({ id }) => id).join(' ') || '–',
    ...(cell ? [cell(each)] : []),
  ]),
];

/** Scores a half-full and an empty machine for a task of the job `job`. */
function compareScores(stage: Scheduling, job: string): { scores: (number | undefined)[]; rows: string[][] } {
  const machines = [machine('m1', task('web-1', 4, { job: 'web', count: 2 })), machine('m2')];
  const scoreOf = (each: Machine): number | undefined => stage.score(each, task('t2', 2, { job, count: 2 }));
  return { scores: machines.map(scoreOf), rows: rowsOf(machines, (each) => scoreOf(each)?.toFixed(2) ?? '?') };
}

export const scenes: Scenes<Scheduling> = {
  'bin-packing': {
    begins: ['fits', 'score'],
    play(stage) {
      const { scores, rows } = compareScores(stage, 'other');
      const [used, empty = 0] = scores;
      return tableRun({ before: used === undefined, after: Number(used) > empty }, rows);
    },
  },
  affinity: {
    play(stage) {
      const { scores, rows } = compareScores(stage, 'web');
      const [used = 0, empty = 0] = scores;
      return tableRun({ before: used > empty, after: used < empty }, rows);
    },
  },
  'few-candidates': {
    begins: ['select'],
    play(stage) {
      const machines = [machine('m1', task('t1', 8)), machine('m2'), machine('m3', task('t3', 4))];
      const chosen = stage.select(machines, task('t4', 2), 2);
      return tableRun({ before: chosen === undefined, after: chosen === 'm3' }, rowsOf(machines));
    },
  },
  'one-pass': {
    begins: ['schedule', 'finish'],
    play(stage) {
      const m1 = machine('m1');
      stage.schedule([m1], [task('report', 6), task('shop', 6, { priority: 1 })], 2);
      return tableRun({ before: m1.tasks.length === 0, after: m1.tasks[0]?.id === 'shop' }, rowsOf([m1]));
    },
  },
  'optimistic-commit': {
    begins: ['commit'],
    play(stage) {
      const m1 = machine('m1');
      for (const id of ['t1', 't2']) stage.commit({ m1 }, [{ task: task(id, 6), machine: 'm1' }], 'incremental');
      const { length } = m1.tasks;
      return tableRun({ before: length === 0, after: length === 1, harm: length === 2 }, rowsOf([m1]));
    },
  },
};
