/**
 * Omega §3.4: tests that each plan is checked against the current state of the cell, because several schedulers plan
 * with the same snapshot.
 */
import type { CommitMode, Machine, Placement, Scheduling, Task } from '@weekend/scheduling';
import type { Random } from '@weekend/simulator';
import type { MilestoneTest } from '../suite.ts';
import { checkMachine, copyMachine, hasRoom, machine, randomMachine, randomTask, startTask, task } from './cell.ts';
import { check } from './check.ts';
import { runExamples, runRandomExamples, type StageCalls } from './stage-calls.ts';

export const optimisticCommit: MilestoneTest<Scheduling> = (stage, randomOptions) =>
  runExamples(
    stage,
    modes.flatMap((mode) => [
      // Two schedulers use the same free slot in their plans. A third one uses another machine.
      (calls) =>
        checkPlans(calls, cellOf(machine('m1', 1, 1), machine('m2', 1, 1)), [['t1@m1'], ['t2@m1'], ['t3@m2']], mode),
      (calls) => checkPlans(calls, cellOf(machine('m1', 2, 2)), [['t1@m1', 't2@m1', 't3@m1']], mode),
      (calls) =>
        checkPlans(
          calls,
          cellOf(machine('m1', 1, 1), machine('m2', 3, 3)),
          [['t1@m1'], ['t2@m2', 't3@m1', 't4@m2']],
          mode,
        ),
      // The machine was removed from the cluster after the scheduler received its snapshot.
      (calls) => checkPlans(calls, cellOf(machine('m1', 2, 2)), [['t1@m1', 't2@m9']], mode),
      (calls) => checkPlans(calls, cellOf(machine('m1', 2, 2)), [[]], mode),
    ]),
  ) ??
  runRandomExamples(stage, randomOptions, (calls, random, size) => {
    const cell = cellOf(...['m1', 'm2', 'm3'].map((id) => randomMachine(random, id, 2)));
    for (let plan = 1; plan <= 3; plan++)
      checkCommit(calls, cell, randomPlan(random, size, `p${plan}`), random.pick(modes));
  });

const modes: readonly CommitMode[] = ['all-or-nothing', 'incremental'];

const cellOf = (...machines: readonly Machine[]): Record<string, Machine> =>
  Object.fromEntries(machines.map((each) => [each.id, each]));

function randomPlan(random: Random, size: number, prefix: string): Placement[] {
  return Array.from({ length: random.between(1, size) }, (_, i) => ({
    task: randomTask(random, `${prefix}-t${i + 1}`, random.happens(0.5) ? { job: 'web', count: 20 } : {}),
    machine: random.happens(0.05) ? 'm9' : `m${random.between(1, 3)}`,
  }));
}

/** `plans`: placements of small tasks, such as `t1@m1`. */
function checkPlans(
  calls: StageCalls,
  cell: Record<string, Machine>,
  plans: readonly (readonly string[])[],
  mode: CommitMode,
): void {
  for (const plan of plans) {
    const placements = plan.map((text) => {
      const [id = '', on = ''] = text.split('@');
      return { task: task(id), machine: on };
    });
    checkCommit(calls, cell, placements, mode);
  }
}

function checkCommit(
  calls: StageCalls,
  cell: Record<string, Machine>,
  plan: readonly Placement[],
  mode: CommitMode,
): void {
  const expected = cellOf(...Object.values(cell).map(copyMachine));
  const fitsWhole = startAll(cellOf(...Object.values(cell).map(copyMachine)), plan) === undefined;
  const returned = calls.commit(cell, plan, mode).map((each) => each.task.id);
  const rejected = new Set(returned);
  const unexpected = returned.find((id, i) => returned.indexOf(id) < i || !plan.some((each) => each.task.id === id));
  check(unexpected === undefined, 'unexpected-placement', { call: 'commit', task: unexpected ?? '' });

  if (mode === 'all-or-nothing') {
    check(!fitsWhole || rejected.size === 0, 'needless-conflict', { tasks: [...rejected] });
    check(fitsWhole || rejected.size === plan.length, 'gang-split', {
      started: plan.filter((each) => !rejected.has(each.task.id)).map((each) => each.task.id),
      rejected: [...rejected],
    });
  }
  const started = plan.filter((each) => !rejected.has(each.task.id));
  const conflict = startAll(expected, started);
  check(conflict === undefined, 'conflict-accepted', {
    task: conflict?.task.id ?? '',
    machine: conflict?.machine ?? '',
  });
  if (mode === 'incremental') {
    const needless = plan.filter((each) => rejected.has(each.task.id) && canStart(expected, each));
    check(needless.length === 0, 'needless-conflict', { tasks: needless.map((each) => each.task.id) });
  }
  for (const [id, each] of Object.entries(expected)) {
    const actual = cell[id];
    check(actual !== undefined, 'machine-removed', { machine: id });
    checkMachine(actual, each, 'commit');
  }
}

/** Starts the planned tasks in order, until one cannot start on its machine. Returns the placement of this task. */
const startAll = (cell: Record<string, Machine>, plan: readonly Placement[]): Placement | undefined =>
  plan.find((each) => {
    if (!canStart(cell, each)) return true;
    startTask(cell[each.machine] as Machine, each.task);
    return false;
  });

const canStart = (cell: Record<string, Machine>, { task: planned, machine: id }: { task: Task; machine: string }) =>
  cell[id] !== undefined && hasRoom(cell[id], planned);
