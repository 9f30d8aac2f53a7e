import type { Concurrency } from '@weekend/concurrency';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { check } from './check.ts';
import type { Test } from './coroutine-test.ts';
import { everyInterleaving, manyInterleavings, type SchedulePoints } from './interleavings.ts';

const run = (test: Test, seed = 1, seeds = 100) =>
  test({} as Concurrency, { seed, seeds }, { submission: '', preloads: [], failures: () => [] });

const runEvery = (act: (schedule: SchedulePoints) => Promise<void>) => run(everyInterleaving(act));

/**
 * Starts one coroutine for each number in `steps`. The coroutine takes this number of steps. Returns which coroutine took each
 * step: `0110`.
 */
async function takeSteps({ scenario, pass, finish }: SchedulePoints, steps: readonly number[]): Promise<string> {
  let order = '';
  for (const [index, count] of steps.entries())
    scenario.start(`coroutine ${index}`, async () => {
      for (let step = 0; step < count; step += 1) {
        await pass();
        order += index;
      }
    });
  await finish();
  return order;
}

describe('every interleaving', () => {
  test.each([
    [[1, 1], 2],
    [[2, 2], 6],
    [[3, 4], 35],
    [[2, 2, 2], 90],
    [[5], 1],
  ])('of %j steps runs once: there are %d', async (steps, count) => {
    const orders: string[] = [];
    await runEvery(async (schedule) => {
      orders.push(await takeSteps(schedule, steps));
    });
    expect(orders).toHaveLength(count);
    expect(new Set(orders).size).toBe(count);
  });

  test('stops at the first failure, and shows only the events of this run', async () => {
    const broken = await runEvery(async (schedule) => {
      const order = await takeSteps(schedule, [2, 2]);
      schedule.scenario.record(order);
      check(order !== '1100', 'run-fails');
    });
    expect(broken).toMatchObject({ mistake: { id: 'run-fails' }, story: ['1100'] });
  });

  test('reports coroutines that never end', async () => {
    const broken = await runEvery(async ({ scenario, pass, finish }) => {
      scenario.start('a coroutine', async () => {
        for (;;) await pass();
      });
      await finish();
    });
    expect(broken?.mistake?.id).toBe('endless-waits');
  });
});

describe('many interleavings', () => {
  const steps = fc.nat({ max: 3 });
  const rare = manyInterleavings(steps, (count) => async (schedule) => {
    schedule.scenario.record(`${count + 1} steps`);
    const order = await takeSteps(schedule, [count + 1, 2]);
    check(!order.startsWith('11'), 'run-fails');
  });

  test('find a rare order, and the smallest scenario for it, with its seed', async () => {
    const broken = await run(rare, 5);
    expect(broken).toMatchObject({ mistake: { id: 'run-fails' }, seed: 5, story: ['1 steps'] });
  });

  test('are the same for the same seed', async () => {
    expect(await run(rare, 6)).toEqual(await run(rare, 6));
  });

  test('run once for each seed if none fails', async () => {
    let runs = 0;
    const counting = manyInterleavings(steps, () => async () => {
      runs += 1;
    });
    expect(await run(counting, 1, 37)).toBeUndefined();
    expect(runs).toBe(37);
  });
});
