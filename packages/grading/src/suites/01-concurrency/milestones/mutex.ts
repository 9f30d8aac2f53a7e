/** Tests a lock: one holder at a time, in the order of the requests, and always released. */
import type { Mutex } from '@weekend/concurrency';
import * as fc from 'fast-check';
import { inOrder } from '../../../async-scenario.ts';
import { check } from '../check.ts';
import { shortest, unusualErrors, unusualValues } from '../coroutine-test.ts';
import { everyInterleaving, manyInterleavings, type SchedulePoints } from '../interleavings.ts';
import { shown } from '../lists.ts';
import { type CriticalSection, MutexObserver } from '../mutex-observer.ts';

export const mutex = inOrder(() => [
  ...[threeUses, withErrors, releasedTwice, manyUses, ...races].map((plans) =>
    shortest(plans, (fewer) => everyInterleaving(useLock(fewer))),
  ),
  everyInterleaving(independentLocks),
  everyInterleaving(passesOnResults),
  manyInterleavings(randomPlans, useLock),
  ...[reuseLock(4, 4), reuseLock(6, 4), reuseLock(100, 100)].map(everyInterleaving),
]);

const use: CriticalSection = { arrives: true, moments: 0, by: 'run', steps: 1, ends: 'well', again: 'no' };

const threeUses: CriticalSection[][] = [[use], [{ ...use, by: 'acquire' }], [use, { ...use, arrives: false }]];
const withErrors: CriticalSection[][] = [
  [{ ...use, ends: 'failing' }],
  [{ ...use, ends: 'throwing at once', steps: 0 }],
  [use, { ...use, arrives: false }],
];
const releasedTwice: CriticalSection[][] = [
  [{ ...use, by: 'acquire', again: 'at once' }],
  [{ ...use, by: 'acquire', again: 'later' }],
  [use],
];

/** Many coroutines request the lock at the same time. */
const manyUses: CriticalSection[][] = Array.from({ length: 200 }, () => [{ ...use, arrives: false, steps: 0 }]);

/** A coroutine releases the lock while another one waits for it. A third one requests the lock a few microtasks later. */
const races: CriticalSection[][][] = [0, 1, 2, 3, 4, 5, 6].flatMap((moments) =>
  (['run', 'acquire'] as const).map((by) => [
    [
      { ...use, by },
      { ...use, by, arrives: false, moments },
    ],
    [{ ...use, by }],
  ]),
);

const randomPlans = fc.array(
  fc.array(
    fc.record<CriticalSection>({
      arrives: fc.boolean(),
      moments: fc.nat({ max: 6 }),
      by: fc.constantFrom('run', 'acquire'),
      steps: fc.nat({ max: 2 }),
      ends: fc.constantFrom('well', 'failing', 'throwing at once'),
      again: fc.constantFrom('no', 'at once', 'later'),
    }),
    { minLength: 1, maxLength: 3 },
  ),
  { minLength: 2, maxLength: 5 },
);

/** Starts one coroutine for each list of critical sections. */
const useLock = (plans: readonly (readonly CriticalSection[])[]) => async (schedule: SchedulePoints) => {
  const observer = new MutexObserver(schedule, newLock(schedule));
  for (const each of plans) observer.start(each);
  await schedule.finish();
  observer.checkFinished();
};

/** Starts `earlier` coroutines. When `finished` of them have used the lock, many more request it at the same time. */
const reuseLock = (earlier: number, finished: number) => async (schedule: SchedulePoints) => {
  const observer = new MutexObserver(schedule, newLock(schedule));
  const startMany = () => manyUses.map((each) => observer.start(each));
  for (const [i, each] of manyUses.slice(0, earlier).entries())
    observer.start(each, i + 1 === finished ? startMany : undefined);
  await schedule.finish();
  observer.checkFinished();
};

const newLock = ({ scenario, stage }: SchedulePoints): Mutex =>
  scenario.make('mutex()', ['acquire', 'run'], () => stage.mutex());

/** Tests that two coroutines can hold two different locks at the same time. */
async function independentLocks(schedule: SchedulePoints): Promise<void> {
  const { scenario, pass, finish } = schedule;
  let holderCount = 0;
  let most = 0;
  const both = [newLock(schedule), newLock(schedule)].map((lock) =>
    scenario.start('run', () =>
      lock.run(async () => {
        holderCount += 1;
        most = Math.max(most, holderCount);
        await pass();
        holderCount -= 1;
      }),
    ),
  );
  await finish();
  for (const each of both) each.value();
  check(most === 2, 'locks-not-independent');
}

/** Tests that `run` returns every result of its function, and fails with every error of its function. */
async function passesOnResults(schedule: SchedulePoints): Promise<void> {
  const { scenario, finish } = schedule;
  const lock = newLock(schedule);
  for (const error of unusualErrors) {
    const failing = scenario.start('run', () => lock.run(() => Promise.reject(error)));
    await finish();
    failing.failedWith(error, 'critical');
  }
  for (const value of unusualValues) {
    const returning = scenario.start('run', () => lock.run(async () => value));
    await finish();
    const result = returning.value();
    check(Object.is(result, value), 'wrong-run-result', { found: shown(result), expected: shown(value) });
  }
}
