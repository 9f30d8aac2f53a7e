/** Tests Nomad's bin packing: a machine must have enough CPU and memory, and the fullest one has the best score. */
import type { Machine, Scheduling, Task } from '@weekend/scheduling';
import type { MilestoneTest } from '../../../suite.ts';
import { hasRoom, machine, randomMachine, randomTask, roomFor, task, withExactFit } from '../cell.ts';
import { check } from '../check.ts';
import { isScore, scoreOf } from '../expected-score.ts';
import { runExamples, runRandomExamples, type StageCalls } from '../stage-calls.ts';

export const binPacking: MilestoneTest<Scheduling> = (stage, randomOptions) =>
  runExamples(stage, [
    (calls) => checkFit(calls, machine('m1', 4, 1), task('t1', { cpu: 1, memory: 2 })),
    (calls) => checkFit(calls, machine('m1', 1, 4), task('t1', { cpu: 2, memory: 1 })),
    (calls) => checkFit(calls, machine('m1', 4, 4), task('t1', { cpu: 4, memory: 4 })),
    (calls) => checkFit(calls, machine('m1', 4, 4, [task('t2')]), task('t1', { cpu: 4, memory: 1 })),
    (calls) => checkFit(calls, machine('m1', 4, 2 ** 33), task('t1', { memory: 2 ** 33 + 1 })),
    // The score of a full machine is 1, that of a half full one 0.760.
    (calls) => checkScore(calls, machine('m1', 8, 8, [halfOf8('t2')]), halfOf8('t1')),
    (calls) => checkScore(calls, machine('m1', 8, 8), halfOf8('t1')),
    (calls) => checkScore(calls, machine('m1', 8, 16), halfOf8('t1')),
  ]) ??
  runRandomExamples(stage, randomOptions, (calls, random, size) => {
    const t1 = randomTask(random, 't1');
    const m1 = withExactFit(random, randomMachine(random, 'm1', size - 1), t1);
    checkFit(calls, m1, t1);
    if (hasRoom(m1, t1)) checkScore(calls, m1, t1);
  });

const halfOf8 = (id: string): Task => task(id, { cpu: 4, memory: 4 });

function checkFit(calls: StageCalls, on: Machine, wanted: Task): void {
  const fits = calls.fits(on, wanted);
  check(fits === hasRoom(on, wanted), 'wrong-fit', { ...roomFor(on, wanted), fits });
}

function checkScore(calls: StageCalls, on: Machine, wanted: Task): void {
  const scores = { score: calls.score(on, wanted), expected: scoreOf(on, wanted) };
  const total = { cpu: on.cpu, memory: on.memory };
  check(isScore(scores), 'wrong-packing-score', { ...scores, ...roomFor(on, wanted), total });
}
