/**
 * Scenarios in which the order of the coroutines is not left to chance. At certain points each coroutine waits, and fast-check's
 * scheduler decides which one continues. It tries every possible order, or many random ones.
 */
import { allCoroutinesBlocked, type Concurrency } from '@weekend/concurrency';
import { flushMicrotasks } from '@weekend/concurrency/elsewhere';
import type { Arbitrary, Scheduler } from 'fast-check';
import * as fc from 'fast-check';
import { failureDetails } from '../../run.ts';
import type { RuleViolation } from '../../suite.ts';
import { check, failure } from './check.ts';
import { type CoroutineTest, type Test, testOf } from './coroutine-test.ts';

export interface SchedulePoints {
  scenario: CoroutineTest;
  stage: Concurrency;
  /** Waits until the scheduler lets this coroutine continue. */
  pass(): Promise<void>;
  /** Continues until no coroutine waits for the scheduler. */
  finish(): Promise<void>;
}

type Act = (schedule: SchedulePoints) => Promise<void>;

/** Returns a test that runs one random order for each seed. `arbitrary` creates the random values for the scenario. */
export const manyInterleavings =
  <Drawn>(arbitrary: Arbitrary<Drawn>, actOf: (drawn: Drawn) => Act): Test =>
  async (...args) => {
    const [, { seed, seeds }] = args;
    let last: { broken: RuleViolation } | { thrown: unknown } | undefined;
    const holds = fc.property(fc.scheduler(), arbitrary, async (scheduler, drawn) => {
      try {
        const broken = await oneOrder(scheduler, actOf(drawn))(...args);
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
  };

/** Returns a test that runs the scenario in every possible order. */
export const everyInterleaving =
  (act: Act): Test =>
  async (...args) => {
    // The choices of a depth-first search. At its n-th choice, the run takes option `path[n]` of `options[n]` options.
    let path: number[] | undefined = [];
    for (let runs = 0; path; runs += 1) {
      if (runs === mostRuns) return { ...failureDetails(failure('too-many-orders', { orders: runs })), story: [] };
      const order: number[] = [];
      const options: number[] = [];
      // The scheduler reads its next choice from `order`. So `choose` must add the choice first.
      const scheduler = fc.schedulerFor(order);
      const choose = () => {
        const waiting = scheduler.report().flatMap(({ status, taskId }) => (status === 'pending' ? [taskId] : []));
        order.push(waiting[path?.[options.length] ?? 0] as number);
        options.push(waiting.length);
      };
      const broken = await oneOrder(scheduler, act, choose)(...args);
      if (broken) return broken;
      path = following(path, options);
    }
    return undefined;
  };

const mostRuns = 20_000;

const oneOrder = (scheduler: Scheduler, act: Act, choose?: () => void): Test =>
  testOf((scenario, stage) => {
    let turns = 0;
    const finish = async () => {
      for (await allCoroutinesBlocked(); scheduler.count() > 0; await allCoroutinesBlocked()) {
        check(turns < mostTurns, 'endless-waits', { waits: mostTurns });
        turns += 1;
        choose?.();
        await scheduler.waitNext(1);
      }
    };
    return act({ scenario, stage, finish, pass: () => scheduler.schedule(Promise.resolve()) });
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
