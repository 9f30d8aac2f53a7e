/** Runs tasks in virtual time with a function of the student, and compares the run with a model of a task pool. */
import type { Concurrency, Task } from '@weekend/concurrency';
import { Random } from '@weekend/simulator';
import type { RandomOptions } from '../../suite.ts';
import { check, event, failure } from './check.ts';
import { ExpectedError, shortest, type Test, unusualErrors, unusualValues } from './coroutine-test.ts';
import { callsOverlap, inVirtualTime, type Timed } from './in-virtual-time.ts';
import { isList, shown, shownError } from './lists.ts';

export interface Plan {
  /** The duration of the task in milliseconds. */
  takes: number;
  /** The result of the task, or the value that it throws. Default: a text or an error with the number of the task. */
  value?: unknown;
  /** Whether the task fails, and when: at its end or as soon as it is called. */
  fails?: 'at its end' | 'at once';
  /** Whether the task shares its timer with the others that end at the same time. Otherwise, the student's code runs between their ends. */
  sharesTimer?: boolean;
}

export interface TaskRunner {
  way: 'oneAfterAnother' | 'allAtOnce' | 'atMost';
  /** The number of tasks that must run at the same time. */
  limit: number;
}

const runTasks = (stage: Concurrency, { way, limit }: TaskRunner, tasks: readonly Task<unknown>[]) =>
  way === 'atMost' ? stage.atMost(limit, tasks) : stage[way](tasks);

const waits = (...seconds: number[]): Plan[] => seconds.map((each) => ({ takes: each * 1000 }));
const failsAfter = (seconds: number): Plan => ({ takes: seconds * 1000, fails: 'at its end' });
export const throwsAtOnce: Plan = { takes: 0, fails: 'at once' };

/** Lists of tasks for all three functions, the simplest first. */
export const commonPlans: readonly Plan[][] = [
  waits(1, 1, 1),
  waits(3, 1, 2, 1),
  waits(1),
  [],
  [...unusualValues, [], [1, 2], 'a', 'a'].map((value) => ({ takes: 0, value })),
  [...waits(1), failsAfter(1), ...waits(1, 1, 1)],
  [...waits(3), failsAfter(2), failsAfter(1)],
  [failsAfter(2), failsAfter(1)],
  [...waits(1, 1), failsAfter(2)],
  ...unusualErrors.map((value) => [{ ...failsAfter(1), value }, failsAfter(2)]),
  ...unusualErrors.map((value) => [{ ...failsAfter(1), value }, ...waits(2)]),
];

export const manyTasks: readonly Plan[] = waits(...Array.from({ length: 130 }, (_each, index) => 3 - (index % 3)));

export const simultaneousTasks: readonly Plan[] = Array.from({ length: 7 }, () => ({ takes: 1000, sharesTimer: true }));

export const randomPlans = ({ seed, seeds }: RandomOptions): Plan[][] =>
  Array.from({ length: seeds }, (_each, index) => {
    const random = new Random(seed + index, 'tasks');
    return waits(...Array.from({ length: random.between(1, 8) }, () => random.between(1, 5))).map((plan) =>
      random.happens(0.3) ? random.pick([throwsAtOnce, failsAfter(random.between(1, 5))]) : plan,
    );
  });

export const checkTasks = (runner: TaskRunner, plans: readonly Plan[]): Test =>
  shortest(plans, (fewer) => inVirtualTime((timed) => checkRun(timed, runner, fewer)));

async function checkRun(timed: Timed, runner: TaskRunner, plans: readonly Plan[]): Promise<void> {
  const { way, limit } = runner;
  const tasks = new Tasks(timed, runner, plans);
  // The list is frozen, so a change throws an error. In `class grade`, the student's code only receives a copy.
  const list = Object.freeze(tasks.list);
  const given = plans.length === 1 ? event('one-task') : event('several-tasks', { count: plans.length });
  timed.scenario.record(
    way === 'atMost' ? event('pool-called', { limit, given }) : event('runner-called', { way, given }),
  );
  let unfinished = -1;
  const findUnfinished = () => (unfinished = plans.findIndex((_plan, index) => !tasks.ended.has(index)));
  const call = await timed.run(way, () => runTasks(timed.stage, runner, list), findUnfinished);

  const { status } = call;
  if (status.kind === 'failed' && frozenArrayError.test(String(status.error))) {
    timed.scenario.visible = [];
    throw failure('task-list-changed', { way });
  }
  const [first] = tasks.failures;
  if (first) {
    // If several tasks fail first at the same time, each of their errors is correct.
    const reported = tasks.failures.find(
      ({ at, error }) => at === first.at && 'error' in status && status.error === error,
    );
    call.failedWith((reported ?? first).error, first.task);
    findUnfinished();
    check(way === 'oneAfterAnother' || unfinished < 0, 'task-left-out', {
      way,
      failed: first.task,
      left: unfinished + 1,
    });
    return;
  }
  check(plans.length > 0 || !call.running, 'empty-list-never-settles', { way });
  const value = call.value();
  if (unfinished >= 0 && tasks.started.size === 0) throw failure('task-never-called', { way }).at(call.end);
  if (unfinished >= 0) throw failure('returned-before-task', { way, task: unfinished + 1 }).at(call.end);
  const expected = plans.map(outcomeOf);
  const mistake = plans.some(({ sharesTimer }) => sharesTimer) ? 'simultaneous-results-lost' : 'wrong-task-results';
  if (!isList(value, expected))
    throw failure(mistake, { way, found: shown(value), expected: shown(expected) }).at(call.end);
}

/** Tests concurrent calls. Only the second call has a task that fails. */
export const checkOverlap = (runner: TaskRunner): Test =>
  callsOverlap(runner.way, ({ stage, world }, call) => {
    const task = (ms: number) => async () => {
      await world.wait(10 * call + ms);
      if (call === 2 && ms === 1) throw new ExpectedError('a task failed');
      return 10 * call + ms;
    };
    return runTasks(stage, runner, [3, 1, 2].map(task));
  });

const frozenArrayError = /^TypeError: Cannot (assign to read only|delete) property .*\[object Array\]/;

function outcomeOf(plan: Plan, index: number): unknown {
  if ('value' in plan) return plan.value;
  return plan.fails ? new ExpectedError(`task ${index + 1} failed`) : `result ${index + 1}`;
}

/** Returns the correct start time of each task: it takes the first of `limit` places that becomes free. */
function startTimes(plans: readonly Plan[], limit: number): number[] {
  const freeAt = plans.slice(0, limit).map(() => 0);
  return plans.map(({ takes }) => {
    const start = Math.min(...freeAt);
    freeAt[freeAt.indexOf(start)] = start + takes;
    return start;
  });
}

/** Tasks that check when they are started. */
class Tasks {
  readonly list: readonly Task<unknown>[];
  readonly failures: { task: number; at: number; error: unknown }[] = [];
  /** The indexes of the tasks that have ended. */
  readonly ended = new Set<number>();
  /** The numbers of the tasks that were called, from 1. */
  readonly started = new Set<number>();
  readonly #timed: Timed;
  /** The shared timers, by the time at which they fire. */
  readonly #timers = new Map<number, Promise<void>>();

  constructor(timed: Timed, runner: TaskRunner, plans: readonly Plan[]) {
    this.#timed = timed;
    const times = startTimes(plans, runner.limit);
    this.list = plans.map((plan, index) => () => {
      this.#start(runner, index + 1, times[index] ?? 0);
      if (plan.fails === 'at once') this.#end(plan, index);
      return this.#wait(plan).then(() => this.#end(plan, index));
    });
  }

  #wait({ takes, sharesTimer }: Plan): Promise<void> {
    const { world } = this.#timed;
    if (!sharesTimer) return world.wait(takes);
    const end = world.now + takes;
    const timer = this.#timers.get(end) ?? world.wait(takes);
    this.#timers.set(end, timer);
    return timer;
  }

  #start({ way, limit }: TaskRunner, task: number, expected: number): void {
    const { scenario, world, record } = this.#timed;
    const next = this.started.size + 1;
    const running = next - this.ended.size;
    const failed = this.failures[0]?.task ?? 0;
    record(event('task-starts', { task }));
    scenario.expect(!this.started.has(task), 'task-started-twice', { task });
    scenario.expect(way === 'allAtOnce' || task === next, 'task-skipped', { way, task, next });
    scenario.expect(way !== 'oneAfterAnother' || !failed, 'continued-after-error', { task, failed });
    if (way === 'oneAfterAnother') scenario.expect(running === 1, 'previous-task-running', { task });
    scenario.expect(running <= limit, 'limit-exceeded', { task, limit });
    const times = { task, found: world.now, expected };
    if (way === 'allAtOnce') scenario.expect(world.now === 0, 'not-started-at-once', times);
    else scenario.expect(world.now === expected, 'task-started-late', { ...times, limit, isAfterError: failed > 0 });
    this.started.add(task);
  }

  /** Returns the result of the task, or throws its error. */
  #end(plan: Plan, index: number): unknown {
    const { world, record } = this.#timed;
    const [task, outcome] = [index + 1, outcomeOf(plan, index)];
    this.ended.add(index);
    if (!plan.fails) {
      record(event('task-ends', { task, value: shown(outcome) }));
      return outcome;
    }
    record(event(plan.fails === 'at once' ? 'task-throws' : 'task-fails', { task, error: shownError(outcome) }));
    this.failures.push({ task, at: world.now, error: outcome });
    throw outcome;
  }
}
