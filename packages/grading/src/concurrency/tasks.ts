/** Runs tasks in virtual time with a function of the student, and compares the run with a model of a task pool. */
import type { Task } from '@weekend/concurrency';
import { Random } from '@weekend/simulator';
import type { RandomOptions, RuleViolation, TestEnvironment } from '../suite.ts';
import { check, event } from './check.ts';
import { ExpectedError, unusualErrors, unusualValues } from './coroutine-test.ts';
import { callsOverlap, inVirtualTime, type Timed } from './in-virtual-time.ts';
import { isList, shown } from './lists.ts';

export interface Plan {
  /** The duration of the task in milliseconds. */
  takes: number;
  /** The result of the task, or the value that it throws. Default: a text or an error with the number of the task. */
  value?: unknown;
  /** Whether the task fails, and when: at its end or as soon as it is called. */
  fails?: 'at its end' | 'at once';
}

export interface TaskRunner {
  way: 'oneAfterAnother' | 'allAtOnce' | 'atMost';
  /** The number of tasks that must run at the same time. */
  limit: number;
  run(tasks: readonly Task<unknown>[]): Promise<unknown>;
}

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

export const randomPlans = ({ seed, seeds }: RandomOptions): Plan[][] =>
  Array.from({ length: seeds }, (_each, index) => {
    const random = new Random(seed + index, 'tasks');
    return waits(...Array.from({ length: random.between(1, 8) }, () => random.between(1, 5))).map((plan) =>
      random.happens(0.3) ? random.pick([throwsAtOnce, failsAfter(random.between(1, 5))]) : plan,
    );
  });

export const checkTasks = (
  environment: TestEnvironment,
  runner: TaskRunner,
  plans: readonly Plan[],
): Promise<RuleViolation | undefined> =>
  inVirtualTime(environment, async (timed) => {
    const { way } = runner;
    const tasks = new Tasks(timed, runner, plans);
    // The list is frozen, so a change throws an error. In `class grade`, the student's code only receives a copy.
    const list = Object.freeze(tasks.list);
    let unfinished = 0;
    const call = timed.scenario.start(
      way,
      () => runner.run(list),
      () => {
        unfinished = plans.length - tasks.ended;
        timed.record(event('call-ends', { name: way }));
      },
    );
    await timed.finish();

    const { status } = call;
    check(status.kind !== 'failed' || !frozenArrayError.test(String(status.error)), 'task-list-changed', { way });
    // If several tasks fail first at the same time, each of their errors is correct.
    const errors = tasks.failures.filter(({ at }) => at === tasks.failures[0]?.at).map(({ error }) => error);
    if (errors.length > 0) {
      call.failedWith(status.kind === 'failed' && errors.includes(status.error) ? status.error : errors[0]);
      check(way === 'oneAfterAnother' || tasks.ended === plans.length, 'tasks-left-out', {
        ended: tasks.ended,
        tasks: plans.length,
      });
      return;
    }
    const value = call.value();
    check(unfinished === 0, 'returned-before-tasks', { way, unfinished, tasks: plans.length });
    const expected = plans.map(outcomeOf);
    check(isList(value, expected), 'wrong-result', { call: way, found: shown(value), expected: shown(expected) });
  });

/** Tests concurrent calls. Only the second call has a task that fails. */
export const checkOverlap = (environment: TestEnvironment, { way, run }: TaskRunner) =>
  callsOverlap(environment, way, (world, call) => {
    const task = (ms: number) => async () => {
      await world.wait(10 * call + ms);
      if (call === 2 && ms === 1) throw new ExpectedError('error of a task');
      return 10 * call + ms;
    };
    return run([3, 1, 2].map(task));
  });

const frozenArrayError = /^TypeError: Cannot (assign to read only|delete) property .*\[object Array\]/;

function outcomeOf(plan: Plan, index: number): unknown {
  if ('value' in plan) return plan.value;
  return plan.fails ? new ExpectedError(`error of task ${index + 1}`) : `result ${index + 1}`;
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
  readonly failures: { at: number; error: unknown }[] = [];
  ended = 0;
  readonly #started = new Set<number>();
  readonly #timed: Timed;

  constructor(timed: Timed, runner: TaskRunner, plans: readonly Plan[]) {
    this.#timed = timed;
    const times = startTimes(plans, runner.limit);
    this.list = plans.map((plan, index) => () => {
      this.#start(runner, index + 1, times[index] ?? 0);
      if (plan.fails === 'at once') this.#end(plan, index);
      return timed.world.wait(plan.takes).then(() => this.#end(plan, index));
    });
  }

  #start({ way, limit }: TaskRunner, task: number, expected: number): void {
    const { scenario, world, record } = this.#timed;
    const started = this.#started.size;
    const running = started - this.ended + 1;
    const isAfterError = this.failures.length > 0;
    record(event('task-starts', { task }));
    scenario.expect(!this.#started.has(task), 'task-started-twice', { task });
    scenario.expect(way === 'allAtOnce' || task === started + 1, 'wrong-task-order', { task, started });
    scenario.expect(way !== 'oneAfterAnother' || !isAfterError, 'started-after-error', { task });
    if (way === 'oneAfterAnother') scenario.expect(running === 1, 'tasks-overlap', { running });
    scenario.expect(running <= limit, 'too-many-tasks', { running, limit });
    const times = { task, found: world.now, expected };
    if (way === 'allAtOnce') scenario.expect(world.now === 0, 'not-started-at-once', times);
    else scenario.expect(world.now === expected, 'task-started-late', { ...times, limit, isAfterError });
    this.#started.add(task);
  }

  /** Returns the result of the task, or throws its error. */
  #end(plan: Plan, index: number): unknown {
    const { world, record } = this.#timed;
    const outcome = outcomeOf(plan, index);
    this.ended += 1;
    record(event(plan.fails ? failureEvents[plan.fails] : 'task-ends', { task: index + 1 }));
    if (!plan.fails) return outcome;
    this.failures.push({ at: world.now, error: outcome });
    throw outcome;
  }
}

const failureEvents = { 'at once': 'task-throws', 'at its end': 'task-fails' } as const;
