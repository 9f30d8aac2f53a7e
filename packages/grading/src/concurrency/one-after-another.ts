/**
 * Tests a function that runs tasks one after another, and a function that runs them all at once. If the tasks block the thread,
 * both functions take the same time.
 */
import type { Concurrency, Task } from '@weekend/concurrency';
import type { MilestoneTest, RuleViolation, TestEnvironment } from '../suite.ts';
import { check, event } from './check.ts';
import { type Coroutine, falsyValues, runInOrder, unusualErrors } from './coroutine-test.ts';
import { inVirtualTime, type Timed } from './in-virtual-time.ts';
import { isList, shown } from './lists.ts';
import { given, type Plan, second, Tasks } from './tasks.ts';

export const oneAfterAnother: MilestoneTest<Concurrency> = (stage, _dice, environment) =>
  runInOrder([
    () => checkDuration(environment, stage, 'oneAfterAnother', waits(1, 1, 1), 3),
    () => checkDuration(environment, stage, 'oneAfterAnother', waits(3, 2, 1), 6),
    () => checkDuration(environment, stage, 'allAtOnce', waits(1, 1, 1), 1),
    () => checkDuration(environment, stage, 'allAtOnce', waits(3, 1, 2), 3),
    () => checkDuration(environment, stage, 'oneAfterAnother', blockingTasks, 3),
    () => checkDuration(environment, stage, 'allAtOnce', blockingTasks, 3),
    () => checkDuration(environment, stage, 'oneAfterAnother', [], 0),
    () => checkDuration(environment, stage, 'allAtOnce', [], 0),
    () => checkDuration(environment, stage, 'oneAfterAnother', unusualResults, 0),
    () => checkDuration(environment, stage, 'allAtOnce', unusualResults, 0),
    () =>
      checkDuration(environment, stage, 'allAtOnce', waits(...Array.from({ length: 70 }, (_, i) => 3 - (i % 3))), 3),
    () => oneAtATime(environment, stage),
    () => stopsAfterError(environment, stage),
    () => reportsFirstError(environment, stage),
    ...unusualErrors.flatMap((error) => [
      () => failsWithAnyValue(environment, stage, 'oneAfterAnother', error),
      () => failsWithAnyValue(environment, stage, 'allAtOnce', error),
    ]),
  ]);

type Way = 'oneAfterAnother' | 'allAtOnce';

const waits = (...seconds: number[]): Plan[] => seconds.map((each) => ({ takes: each * second }));
const blockingTasks: Plan[] = [1, 2, 3].map(() => ({ takes: second, blocks: true }));
const unusualResults: Plan[] = falsyValues.map((gives) => ({ gives }));

const checkDuration = (
  environment: TestEnvironment,
  stage: Concurrency,
  way: Way,
  plans: readonly Plan[],
  seconds: number,
) =>
  inVirtualTime(environment, async (timed) => {
    const { world, record } = timed;
    const tasks = new Tasks(timed, plans);
    let at = 0;
    const call = start(timed, stage, way, tasks.list, () => {
      at = world.now;
      record(event('call-ends', { name: way }));
    });
    await timed.finish();
    const expected = plans.map(given);
    const value = call.value();
    tasks.checkAllEnded();
    check(isList(value, expected), 'wrong-result', { call: way, found: shown(value), expected: shown(expected) });
    const reason = plans.some(({ blocks }) => blocks) ? 'blocking' : way;
    const values = { way, tasks: plans.length, found: at, expected: seconds * second, reason } as const;
    check(at === seconds * second, 'wrong-duration', values);
  });

const start = (
  timed: Timed,
  stage: Concurrency,
  way: Way,
  list: readonly Task<unknown>[],
  ended = () => {},
): Coroutine<unknown> => timed.scenario.start(way, () => stage[way](list), ended);

/** A task can depend on the result of the previous one. */
const oneAtATime = (environment: TestEnvironment, stage: Concurrency): Promise<RuleViolation | undefined> =>
  inVirtualTime(environment, async (timed) => {
    const tasks = new Tasks(timed, waits(3, 2, 1, 0));
    const call = start(timed, stage, 'oneAfterAnother', tasks.list);
    await timed.finish();
    call.value();
    check(tasks.most === 1, 'tasks-overlap', { running: tasks.most });
    const times = tasks.started.map((at) => at ?? Number.NaN);
    check(isList(times, [0, 3000, 5000, 6000]), 'wrong-start-times', { found: times.join(', ') });
  });

const stopsAfterError = (environment: TestEnvironment, stage: Concurrency): Promise<RuleViolation | undefined> =>
  inVirtualTime(environment, async (timed) => {
    const tasks = new Tasks(timed, [{ takes: second }, { takes: second, fails: 'at its end' }, { takes: second }]);
    const call = start(timed, stage, 'oneAfterAnother', tasks.list);
    await timed.finish();
    call.failedWith(tasks.errors[1]);
    check(tasks.started[2] === undefined, 'continues-after-error');
  });

const reportsFirstError = (environment: TestEnvironment, stage: Concurrency): Promise<RuleViolation | undefined> =>
  inVirtualTime(environment, async (timed) => {
    const tasks = new Tasks(timed, [
      { takes: 3 * second },
      { takes: 2 * second, fails: 'at its end' },
      { takes: second, fails: 'at its end' },
    ]);
    const call = start(timed, stage, 'allAtOnce', tasks.list);
    await timed.finish();
    call.failedWith(tasks.errors[2]);
    tasks.checkAllEnded();
  });

const failsWithAnyValue = (
  environment: TestEnvironment,
  stage: Concurrency,
  way: Way,
  throws: unknown,
): Promise<RuleViolation | undefined> =>
  inVirtualTime(environment, async (timed) => {
    const tasks = new Tasks(timed, [
      { takes: second },
      { takes: second, fails: 'at its end', throws },
      { takes: 2 * second, fails: 'at its end' },
    ]);
    const call = start(timed, stage, way, tasks.list);
    await timed.finish();
    call.failedWith(throws);
  });
