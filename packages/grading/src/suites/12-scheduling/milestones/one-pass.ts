/**
 * Borg §3.2: tests one pass over the queue, by priority and then by arrival. Each task that starts or ends changes the
 * free resources.
 */
import type { Machine, Scheduling, Task } from '@weekend/scheduling';
import type { Random } from '@weekend/simulator';
import type { MilestoneTest } from '../../../suite.ts';
import {
  checkMachine,
  copyMachine,
  idsOf,
  machine,
  randomAffinities,
  randomMachines,
  randomTask,
  roomFor,
  startTask,
  task,
} from '../cell.ts';
import { check } from '../check.ts';
import { judgeChoice } from '../expected-score.ts';
import { runExamples, runRandomExamples, type StageCalls } from '../stage-calls.ts';

export const onePass: MilestoneTest<Scheduling> = (stage, randomOptions) =>
  runExamples(stage, [
    (calls) => checkPass(calls, [machine('m1', 4, 4)], ['t1', 't2', 't3'].map(ofTwo), 9),
    (calls) => checkPass(calls, [machine('m1', 1, 1)], [task('t1'), task('t2', { priority: 1 })], 9),
    (calls) => checkPass(calls, [machine('m1', 2, 2)], [task('t1', { cpu: 3 }), task('t2')], 9),
    (calls) => checkPass(calls, [], [task('t1')], 9),
    // With a limit of one candidate, the task runs on the first machine, although the second one is fuller.
    (calls) => checkPass(calls, [machine('m1', 9, 9), machine('m2', 2, 2)], [task('t1')], 1),
    (calls) => checkPass(calls, [machine('m1', 1, 1)], [task('t2'), task('t1')], 9),
    (calls) => checkPass(calls, [machine('m1', 1, 1, [task('t2')])], [task('t1', { cpu: 0, memory: 0 })], 9),
    (calls) => checkPass(calls, [machine('m1', 70, 70)], manyTasks(), 1),
    ...['t1', 't10'].map((id) => (calls: StageCalls) => {
      const on = machine('m1', 4, 4, ['t1', 't10'].map(ofPair));
      checkFinish(calls, on, id);
      checkFinish(calls, on, id);
    }),
  ]) ??
  runRandomExamples(stage, randomOptions, (calls, random, size) => {
    const machines = randomMachines(random, random.between(1, 4));
    for (let round = 1; round <= 3; round++) {
      // The ids are not in the order of arrival, and some tasks belong to one job, which grows in each round.
      const sameSize = random.happens(0.5) && { cpu: 1, memory: 1, priority: 2 };
      const job = { job: 'web', count: 3 * size, affinities: randomAffinities(random), ...sameSize };
      const queue = Array.from({ length: size }, (_, i) =>
        randomTask(random, `r${round}-t${(5 * i + 3) % 7}`, random.happens(0.5) ? job : {}),
      );
      checkPass(calls, machines, queue, random.between(1, machines.length + 1));
      finishSome(calls, machines, random);
    }
  });

const manyTasks = (): Task[] => Array.from({ length: 80 }, (_, i) => task(`t${i + 1}`));
const ofPair = (id: string): Task => task(id, { job: 'pair', count: 2 });
const ofTwo = (id: string): Task => task(id, { cpu: 2, memory: 2 });

/** Repeats the pass on a copy with the student's choices, and checks each of them. */
function checkPass(calls: StageCalls, machines: readonly Machine[], queue: readonly Task[], limit: number): void {
  const [before, expected] = [machines.map(copyMachine), machines.map(copyMachine)];
  const placements = calls.schedule(machines, queue, limit);
  const isSameList = machines.length === expected.length && machines.every(({ id }, i) => id === expected[i]?.id);
  check(isSameList, 'changed-argument', { call: 'schedule', argument: 'machines' });
  const placed = placements.map((each) => each.task.id);
  const unexpected = placed.find((id, i) => placed.indexOf(id) < i || !queue.some((each) => each.id === id));
  check(unexpected === undefined, 'unexpected-id', { call: 'schedule', id: unexpected ?? '' });
  const [earlier, waiting]: [string[], string[]] = [[], []];
  const input = { queue: idsOf(queue), priorities: queue.map(({ priority }) => priority), earlier, waiting };
  for (const each of queue.toSorted((a, b) => b.priority - a.priority)) {
    const chosen = placements.find((placement) => placement.task.id === each.id)?.machine;
    const { choice, isCorrect } = judgeChoice(expected, each, limit, chosen);
    const id = chosen ?? choice.best;
    if (id === undefined) {
      waiting.push(each.id);
      continue;
    }
    const on = expected.find((one) => one.id === id);
    check(on !== undefined, 'unexpected-id', { call: 'schedule', id });
    const start = { ...roomFor(on, each), task: each.id, machine: id };
    check(isCorrect, 'wrong-start', { ...input, ...choice, ...start });
    startTask(on, each);
    earlier.push(each.id);
  }
  for (const [i, each] of machines.entries())
    checkMachine('schedule', before[i] as Machine, each, expected[i] as Machine);
}

/** Ends some tasks. Reports some of them twice, and some with the wrong machine. */
function finishSome(calls: StageCalls, machines: readonly Machine[], random: Random): void {
  const running = machines.flatMap(({ tasks }) => tasks.map(({ id }) => id));
  for (const id of running)
    if (random.happens(0.4)) {
      const on = machines.find(({ tasks }) => tasks.some((each) => each.id === id)) as Machine;
      checkFinish(calls, on, id);
      if (random.happens(0.5)) checkFinish(calls, random.happens(0.5) ? on : random.pick(machines), id);
    }
}

function checkFinish(calls: StageCalls, on: Machine, taskId: string): void {
  const others = on.tasks.filter(({ id }) => id !== taskId);
  const expected = { ...machine(on.id, on.cpu, on.memory, others), labels: on.labels };
  const before = copyMachine(on);
  calls.finish(on, taskId);
  checkMachine('finish', before, on, expected, { tasks: [taskId] });
}
