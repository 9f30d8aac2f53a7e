/** Tests that only a few random machines with room are compared, as in Nomad, and that the best one is chosen. */
import type { Machine, Scheduling, Task } from '@weekend/scheduling';
import type { MilestoneTest } from '../../../suite.ts';
import { hasRoom, idsOf, machine, randomAffinities, randomMachine, randomTask, task, withExactFit } from '../cell.ts';
import { check } from '../check.ts';
import { judgeChoice } from '../expected-score.ts';
import { runExamples, runRandomExamples, type StageCalls } from '../stage-calls.ts';

export const fewCandidates: MilestoneTest<Scheduling> = (stage, randomOptions) =>
  runExamples(stage, [
    (calls) => checkSelection(calls, [machine('m1', 2, 2)], task('t1'), 2),
    (calls) => checkSelection(calls, [machine('m1', 2, 2)], task('t1', { cpu: 3 }), 2),
    (calls) => checkSelection(calls, [], task('t1'), 2),
    (calls) => checkSelection(calls, [machine('m1', 4, 4), machine('m2', 2, 2), machine('m3', 9, 9)], task('t1'), 3),
    // The best score is below 0 in the first example, and exactly 0 in the second.
    (calls) => checkSelection(calls, [gpuMachine('m1', 9)], taskAvoidingGpu(), 2),
    (calls) => checkSelection(calls, [gpuMachine('m1', 1), gpuMachine('m2', 9)], taskAvoidingGpu(), 2),
    ...[1, 2, 3, 100].map((limit) => (calls: StageCalls) => checkSelection(calls, mixedMachines(), task('t1'), limit)),
    // The scores differ very little, and the best machine is the last candidate.
    (calls) => checkSelection(calls, similarMachines(), task('t1'), 35),
  ]) ??
  runRandomExamples(stage, randomOptions, (calls, random, size) => {
    const job = { job: 'web', count: 8 };
    const newTask = randomTask(random, 't1', { ...job, affinities: randomAffinities(random) });
    const machines = Array.from({ length: size + 1 }, (_, i) =>
      withExactFit(random, randomMachine(random, `m${i + 1}`, 4, random.happens(0.4) ? job : {}), newTask),
    );
    checkSelection(calls, machines, newTask, random.between(1, size + 1));
  });

const similarMachines = (): Machine[] => Array.from({ length: 40 }, (_, i) => machine(`m${i + 1}`, 900 - i, 900));
const gpuMachine = (id: string, size: number): Machine => ({ ...machine(id, size, size), labels: ['gpu'] });
const taskAvoidingGpu = (): Task => task('t1', { affinities: [{ label: 'gpu', weight: -50 }] });

/** `m1` and `m3` are full. If two machines with room are compared, `m2` is the best one. If three are compared, it is `m5`. */
const mixedMachines = (): Machine[] => [
  machine('m1', 1, 1, [task('t2')]),
  machine('m2', 4, 4, [task('t3')]),
  machine('m3', 1, 1, [task('t4')]),
  machine('m4', 9, 9),
  machine('m5', 2, 2),
  machine('m6', 1, 1),
];

function checkSelection(calls: StageCalls, machines: readonly Machine[], wanted: Task, limit: number): void {
  const { choice, isCorrect } = judgeChoice(machines, wanted, limit, calls.select(machines, wanted, limit));
  const withRoom = idsOf(machines.filter((each) => hasRoom(each, wanted)));
  const marked = choice.chosen ?? choice.best;
  check(isCorrect, 'wrong-machine', { ...choice, machines: idsOf(machines), withRoom, machine: marked });
}
