/** Tests a task pool: it never runs more tasks than allowed, and never fewer while some are waiting. */
import type { Concurrency } from '@weekend/concurrency';
import * as fc from 'fast-check';
import type { MilestoneTest, RandomOptions, RuleViolation, TestEnvironment } from '../suite.ts';
import { check, event } from './check.ts';
import { ExpectedError, falsyValues, runInOrder, unusualErrors } from './coroutine-test.ts';
import { inVirtualTime } from './in-virtual-time.ts';
import { manyInterleavings } from './interleavings.ts';
import { isList, shown } from './lists.ts';
import { given, type Plan, results, second, Tasks } from './tasks.ts';

export const atMost: MilestoneTest<Concurrency> = (stage, randomOptions, environment) =>
  runInOrder([
    () => checkDuration(environment, stage, 2, waits(1, 1, 1, 1, 1), 3),
    () => checkDuration(environment, stage, 2, waits(3, 1, 1, 1), 3),
    () => checkDuration(environment, stage, 1, waits(1, 2, 1), 4),
    () => checkDuration(environment, stage, 3, waits(1, 2, 3), 3),
    () => checkDuration(environment, stage, 10, waits(2, 1), 2),
    () => checkDuration(environment, stage, 40, waits(...Array.from({ length: 100 }, () => 1)), 3),
    () => checkDuration(environment, stage, 2, [], 0),
    () => checkDuration(environment, stage, 2, unusualResults, 0),
    () => checkErrors(environment, stage, 1, [{ fails: 'at once' }, ...waits(1)], 0, 1),
    () => checkErrors(environment, stage, 2, [{ fails: 'at once' }, ...waits(1, 1, 1, 1)], 0, 2),
    () =>
      checkErrors(
        environment,
        stage,
        2,
        [...waits(2), { takes: second, fails: 'at its end' }, ...waits(1, 1, 1)],
        1,
        3,
      ),
    () => checkErrors(environment, stage, 3, [failsAfter(3), failsAfter(2), failsAfter(1), ...waits(1, 1)], 2, 3),
    ...unusualErrors.flatMap((throws) => [
      () => checkErrors(environment, stage, 1, [{ takes: second, fails: 'at its end', throws }, ...waits(1)], 0, 2),
      () => checkErrors(environment, stage, 1, [{ fails: 'at once', throws }, ...waits(1)], 0, 1),
      () => checkErrors(environment, stage, 2, [{ takes: second, fails: 'at its end', throws }, failsAfter(2)], 0, 2),
    ]),
    () => inRandomOrder(environment, stage, randomOptions),
  ]);

const waits = (...seconds: number[]): Plan[] => seconds.map((each) => ({ takes: each * second }));
const unusualResults: Plan[] = falsyValues.map((gives) => ({ gives }));
const failsAfter = (seconds: number): Plan => ({ takes: seconds * second, fails: 'at its end' });

const checkDuration = (
  environment: TestEnvironment,
  stage: Concurrency,
  limit: number,
  plans: readonly Plan[],
  seconds: number,
) =>
  inVirtualTime(environment, async (timed) => {
    const { scenario, world, record } = timed;
    const tasks = new Tasks(timed, plans);
    let at = 0;
    const call = scenario.start(
      'atMost',
      () => stage.atMost(limit, tasks.list),
      () => {
        at = world.now;
        record(event('call-ends', { name: 'atMost' }));
      },
    );
    await timed.finish();
    const value = call.value();
    tasks.checkAllEnded();
    check(tasks.most <= limit, 'too-many-tasks', { running: tasks.most, limit });
    const expected = plans.map(given);
    check(isList(value, expected), 'wrong-result', { call: 'atMost', found: shown(value), expected: shown(expected) });
    const values = { limit, tasks: plans.length, found: at, expected: seconds * second };
    check(at === seconds * second, 'wrong-pool-duration', values);
  });

/** Checks that all tasks run within `seconds`, and that `atMost` fails with the error of task `first`. */
const checkErrors = (
  environment: TestEnvironment,
  stage: Concurrency,
  limit: number,
  plans: readonly Plan[],
  first: number,
  seconds: number,
) =>
  inVirtualTime(environment, async (timed) => {
    const tasks = new Tasks(timed, plans);
    const call = timed.scenario.start('atMost', () => stage.atMost(limit, tasks.list));
    await timed.finish();
    call.failedWith(tasks.errors[first]);
    tasks.checkAllEnded();
    check(tasks.most <= limit, 'too-many-tasks', { running: tasks.most, limit });
    const last = Math.max(...tasks.ended.map((at) => at ?? 0));
    const values = { limit, tasks: plans.length, found: last, expected: seconds * second };
    check(last === seconds * second, 'place-lost-after-error', values);
  });

interface RandomTasks {
  limit: number;
  tasks: readonly { steps: number; fails: boolean; throws: boolean }[];
}

const randomTasks = fc.record<RandomTasks>({
  limit: fc.integer({ min: 1, max: 4 }),
  tasks: fc.array(fc.record({ steps: fc.integer({ min: 1, max: 3 }), fails: fc.boolean(), throws: fc.boolean() }), {
    minLength: 1,
    maxLength: 7,
  }),
});

/** The tasks end in random order, and some of them fail. */
const inRandomOrder = (
  environment: TestEnvironment,
  stage: Concurrency,
  randomOptions: RandomOptions,
): Promise<RuleViolation | undefined> =>
  manyInterleavings(
    randomOptions,
    environment,
    randomTasks,
    async ({ scenario, pass, turn, finish }, { limit, tasks }) => {
      const failures: { error: Error; turn: number }[] = [];
      let running = 0;
      let started = 0;
      let ended = 0;

      const fail = (index: number): never => {
        const error = new ExpectedError(`error of task ${index + 1}`);
        failures.push({ error, turn: turn() });
        scenario.record(event('task-fails', { task: index + 1 }));
        throw error;
      };
      const work = async (index: number, steps: number, fails: boolean) => {
        for (let step = 0; step < steps; step += 1) await pass();
        running -= 1;
        ended += 1;
        if (fails) fail(index);
        scenario.record(event('task-ends', { task: index + 1 }));
        return `result ${index + 1}`;
      };
      const list = tasks.map(({ steps, fails, throws }, index) => () => {
        scenario.record(event('task-starts', { task: index + 1 }));
        scenario.expect(started === index, 'wrong-task-order', { task: index + 1, started });
        started += 1;
        if (fails && throws) {
          ended += 1;
          fail(index);
        }
        running += 1;
        scenario.expect(running <= limit, 'too-many-tasks', { running, limit });
        return work(index, steps, fails);
      });

      const call = scenario.start('atMost', () => stage.atMost(limit, Object.freeze(list)));
      await finish(() => {
        const expected = Math.min(limit, tasks.length - ended);
        check(running === expected, 'too-few-tasks', { running, waiting: tasks.length - started, expected, limit });
      });
      check(ended === tasks.length, 'tasks-left-out', { ended, tasks: tasks.length });
      const first = failures.filter((each) => each.turn === failures[0]?.turn).map(({ error }) => error);
      const { status } = call;
      const reported = first.find((error) => status.kind === 'failed' && error === status.error);
      if (first[0]) return call.failedWith(reported ?? first[0]);
      const value = call.value();
      const expected = results(tasks.length);
      check(isList(value, expected), 'wrong-result', {
        call: 'atMost',
        found: shown(value),
        expected: shown(expected),
      });
    },
  );
