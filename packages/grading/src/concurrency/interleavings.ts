/**
 * Scenarios in which the order of the coroutines is not left to chance. At certain points each coroutine waits, and fast-check's
 * scheduler decides which one continues. It tries every possible order, or many random ones.
 */
import { allCoroutinesBlocked } from '@weekend/concurrency';
import { flushMicrotasks } from '@weekend/concurrency/elsewhere';
import type { Arbitrary, Scheduler } from 'fast-check';
import * as fc from 'fast-check';
import { failureDetails } from '../run.ts';
import type { RandomOptions, RuleViolation, TestEnvironment } from '../suite.ts';
import { check, failure } from './check.ts';
import { type CoroutineTest, runScenario } from './coroutine-test.ts';

export interface SchedulePoints {
  scenario: CoroutineTest;
  /** Waits until the scheduler lets this coroutine continue. */
  pass(): Promise<void>;
  /** Continues until no coroutine waits for the scheduler. */
  finish(): Promise<void>;
}

type RandomScenario<Drawn> = (schedule: SchedulePoints, drawn: Drawn) => Promise<void>;

/** Runs one random order for each seed. `arbitrary` creates the random values for the scenario. */
export async function manyInterleavings<Drawn>(
  { seed, seeds }: RandomOptions,
  environment: TestEnvironment,
  arbitrary: Arbitrary<Drawn>,
  act: RandomScenario<Drawn>,
): Promise<RuleViolation | undefined> {
  let last: { broken: RuleViolation } | { thrown: unknown } | undefined;
  const holds = fc.property(fc.scheduler(), arbitrary, async (scheduler, drawn) => {
    try {
      const broken = await runOrder(
        environment,
        scheduler,
        () => {},
        (schedule) => act(schedule, drawn),
      );
      if (!broken) return true;
      last = { broken };
    } catch (thrown) {
      last = { thrown };
    }
    return false;
  });
  // Without its default plugins, fast-check does not throw for a counterexample.
  await fc.assert(holds, { seed, numRuns: seeds, noDefaultPlugins: true });
  if (!last) return undefined;
  if ('thrown' in last) throw last.thrown;
  return { ...last.broken, seed };
}

/** Runs the scenario in every possible order. */
export async function everyInterleaving(
  environment: TestEnvironment,
  act: RandomScenario<undefined>,
): Promise<RuleViolation | undefined> {
  // The choices of the last run, for a depth-first search. At its n-th choice, the run took option `path[n]` of `options[n]`
  // options.
  let path: number[] = [];
  for (let runs = 0; runs < mostRuns; runs += 1) {
    const order: number[] = [];
    const options: number[] = [];
    // The scheduler reads its next choice from `order`. So `choose` must add the choice first.
    const scheduler = fc.schedulerFor(order);
    const choose = () => {
      const waiting = scheduler.report().flatMap(({ status, taskId }) => (status === 'pending' ? [taskId] : []));
      const choice = path[options.length] ?? 0;
      options.push(waiting.length);
      order.push(waiting[choice] as number);
    };
    const broken = await runOrder(environment, scheduler, choose, (schedule) => act(schedule, undefined));
    if (broken) return broken;
    const next = following(path, options);
    if (!next) return undefined;
    path = next;
  }
  return { ...failureDetails(failure('too-many-orders', { orders: mostRuns })), story: [] };
}

const mostRuns = 20_000;

const runOrder = (
  environment: TestEnvironment,
  scheduler: Scheduler,
  choose: () => void,
  act: (at: SchedulePoints) => Promise<void>,
) =>
  runScenario(environment, (scenario) => {
    let turns = 0;
    return act({
      scenario,
      pass: () => scheduler.schedule(Promise.resolve()),
      finish: async () => {
        for (;;) {
          await allCoroutinesBlocked();
          if (scheduler.count() === 0) return;
          check(turns < mostTurns, 'endless-turns', { turns: mostTurns });
          turns += 1;
          choose();
          await scheduler.waitNext(1);
        }
      },
    });
  });

const mostTurns = 2_000;

/** Returns the next path of the search: changes the last choice that has another option. Returns undefined at the end. */
function following(path: readonly number[], options: readonly number[]): number[] | undefined {
  const last = options.findLastIndex((count, depth) => (path[depth] ?? 0) + 1 < count);
  if (last < 0) return undefined;
  const taken = options.slice(0, last).map((_count, depth) => path[depth] ?? 0);
  return [...taken, (path[last] ?? 0) + 1];
}

/** Lets other coroutines run for `count` turns of the promise queue. */
export async function runMicrotasks(count: number): Promise<void> {
  for (let moment = 0; moment < count; moment += 1) await flushMicrotasks();
}
