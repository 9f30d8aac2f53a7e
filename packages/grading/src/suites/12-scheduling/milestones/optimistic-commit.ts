/**
 * Omega §3.4: tests that each plan is checked against the current state of the cell, because several schedulers plan
 * with the same snapshot.
 */
import type { CommitMode, Machine, Placement, Scheduling } from '@weekend/scheduling';
import type { Random } from '@weekend/simulator';
import type { MilestoneTest } from '../../../suite.ts';
import {
  checkMachine,
  copyMachine,
  hasRoom,
  idsOf,
  machine,
  randomMachines,
  randomTask,
  roomFor,
  startTask,
  task,
} from '../cell.ts';
import { check, failure } from '../check.ts';
import { formatValue } from '../format-values.ts';
import { runExamples, runRandomExamples, type StageCalls } from '../stage-calls.ts';

export const optimisticCommit: MilestoneTest<Scheduling> = (stage, randomOptions) =>
  runExamples(stage, modes.flatMap(smallExamples)) ??
  runRandomExamples(stage, randomOptions, (calls, random, size) => {
    const cell = cellOf(...randomMachines(random, 3));
    for (let plan = 1; plan <= 3; plan++)
      checkCommit(calls, cell, randomPlan(random, size, `p${plan}`), random.pick(modes));
  });

const modes: readonly CommitMode[] = ['all-or-nothing', 'incremental'];

const on = (id: string, taskId: string, size: number): Placement => ({
  task: task(taskId, { cpu: size, memory: size }),
  machine: id,
});

/** The cell has only `m1`, which has room for a size of 3. */
const smallExamples = (mode: CommitMode) =>
  [
    [on('m1', 't1', 2)],
    [on('m1', 't1', 4)],
    [on('m9', 't1', 2)],
    [on('m1', 't1', 2), on('m1', 't2', 2)],
    [on('m1', 't1', 4), on('m1', 't2', 2)],
  ].map((plan) => (calls: StageCalls) => checkCommit(calls, cellOf(machine('m1', 3, 3)), plan, mode));

type Cell = Record<string, Machine>;

const cellOf = (...machines: readonly Machine[]): Cell => Object.fromEntries(machines.map((each) => [each.id, each]));

function randomPlan(random: Random, size: number, prefix: string): Placement[] {
  return Array.from({ length: random.between(0, size) }, (_, i) => ({
    task: randomTask(random, `${prefix}-t${i + 1}`, random.happens(0.5) ? { job: 'web', count: 20 } : {}),
    // `m9` has left the cluster.
    machine: random.happens(0.1) ? 'm9' : random.pick(['m1', 'm2', 'm10']),
  }));
}

function checkCommit(calls: StageCalls, cell: Cell, plan: readonly Placement[], mode: CommitMode): void {
  const copyCell = () => cellOf(...Object.values(cell).map(copyMachine));
  const [before, expected] = [copyCell(), copyCell()];
  const fitsWhole = startAll(copyCell(), plan) === undefined;
  const returned = calls.commit(cell, plan, mode);
  const rejected = new Set(returned.map((each) => each.task.id));
  const unused = new Set(plan.map(formatValue));
  const unexpected = returned.map(formatValue).find((each) => !unused.delete(each));
  check(unexpected === undefined, 'unexpected-id', { call: 'commit', id: unexpected ?? '' });

  const started = plan.filter((each) => !rejected.has(each.task.id));
  const conflict = startAll(expected, started);
  const describe = ({ task: planned, machine: id }: Placement) => {
    const target = expected[id] ?? machine(id, 0, 0);
    const earlier = idsOf(target.tasks.slice(before[id]?.tasks.length));
    return { ...roomFor(target, planned), task: planned.id, machine: id, earlier, mode };
  };
  if (conflict) throw failure('conflict-accepted', { ...describe(conflict), isMissing: !expected[conflict.machine] });
  const mayReject = mode === 'all-or-nothing' && !fitsWhole;
  const needless = plan.find((each) => rejected.has(each.task.id) && canStart(expected, each));
  if (needless && !mayReject) throw failure('needless-conflict', describe(needless));
  const split = { started: started.map((each) => each.task.id), rejected: [...rejected] };
  check(!mayReject || started.length === 0, 'gang-split', split);
  const changed = Object.keys({ ...cell, ...expected }).find((id) => !cell[id] !== !expected[id]);
  check(changed === undefined, 'machine-added-or-removed', { machine: changed ?? '' });
  for (const each of Object.values(expected)) {
    const planned = plan.filter((placement) => placement.machine === each.id).map((placement) => placement.task.id);
    const input = { mode, planned, rejected: planned.filter((id) => rejected.has(id)) };
    checkMachine('commit', before[each.id] as Machine, cell[each.id] as Machine, each, input);
  }
}

/** Starts the planned tasks in order, until one cannot start on its machine. Returns the placement of this task. */
const startAll = (cell: Cell, plan: readonly Placement[]): Placement | undefined =>
  plan.find((each) => {
    if (!canStart(cell, each)) return true;
    startTask(cell[each.machine] as Machine, each.task);
    return false;
  });

const canStart = (cell: Cell, { task: planned, machine: id }: Placement) =>
  cell[id] !== undefined && hasRoom(cell[id], planned);
