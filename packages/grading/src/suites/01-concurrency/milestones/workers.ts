/** Tests a function that divides a calculation among threads, while the event loop continues to run. */

import { allCoroutinesBlocked, type Workers } from '@weekend/concurrency';
import { Random } from '@weekend/simulator';
import { inOrder } from '../../../async-scenario.ts';
import { runStageCode } from '../../../stage-errors.ts';
import type { RandomOptions } from '../../../suite.ts';
import { check, event, failure } from '../check.ts';
import { errorsOf, type Line, type Test, testOf } from '../coroutine-test.ts';
import { FairLock } from '../fair-lock.ts';
import { callsOverlap, inVirtualTime, type Timed } from '../in-virtual-time.ts';
import { shown, shownError } from '../lists.ts';
import { withThreads } from '../threads.ts';

export const workers = inOrder((randomOptions) => [
  countsPrimes,
  ...[...ranges, ...randomRanges(randomOptions)].map(dividesWork),
  ...errorsOf('a worker').flatMap((error) => [0, 15, 29].map((number) => workerFails({ number, error }))),
  callsOverlap('countPrimesOn', ({ stage, world }, call) =>
    stage.countPrimesOn({ count: 2, run: (from, to) => world.wait(call).then(() => to - from) }, 0, 10 * call),
  ),
  onRealThreads,
]);

/** The ranges for `countPrimes`: for each start, the ends. */
const primeRanges = { 0: [10, 2, 100, 1000], 1: [4], 2: [3, 2], 3: [6], 7: [7, 8], 24: [29], 90: [98] };
/** Ranges that contain a square or a product of large primes. */
const largeRanges = { 9970: [10_010], 10195: [10_215], 29335: [29_350] };

const countsPrimes = testOf(async (_scenario, stage) => {
  for (const [start, ends] of Object.entries({ ...primeRanges, ...largeRanges }))
    for (const to of ends) {
      const from = Number(start);
      const count = runStageCode(() => stage.countPrimes(from, to));
      checkCount(`countPrimes(${from}, ${to})`, count, { from, to });
    }
});

function checkCount(call: string, count: unknown, { from, to }: Range): void {
  const primes = Array.from({ length: to - from }, (_each, index) => from + index).filter(isPrime);
  const values = { call, found: shown(count), expected: primes.length, primes: primes.length > 8 ? [] : primes };
  check(count === primes.length, 'wrong-prime-count', values);
}

function isPrime(number: number): boolean {
  for (let divisor = 2; divisor ** 2 <= number; divisor += 1) if (number % divisor === 0) return false;
  return number > 1;
}

type Range = { from: number; to: number };

/** A range, and the number of workers for it. */
type Job = Range & { count: number };

/** A range that the student's code has passed to a worker, and the event of this call. */
type Part = Range & { line: Line };

const ranges: Job[] = [
  { from: 0, to: 1000, count: 4 },
  { from: 500, to: 1503, count: 4 },
  { from: 900, to: 1000, count: 4 },
  { from: 2 ** 32, to: 2 ** 32 + 6400, count: 32 },
  { from: 0, to: 1000, count: 1 },
  { from: 10, to: 13, count: 8 },
  { from: 7, to: 7, count: 2 },
  { from: 7, to: 8, count: 3 },
];

/** A range can begin anywhere, and its length need not be a multiple of the number of workers. */
const randomRanges = ({ seed, seeds }: RandomOptions): Job[] =>
  Array.from({ length: Math.ceil(seeds / 5) }, (_each, index) => {
    const random = new Random(seed + index, 'workers');
    const from = random.below(10_000);
    return { from, to: from + random.between(1, 400), count: random.between(1, 8) };
  });

/** A number in the range. The worker that receives it fails. */
type FailingNumber = { number: number; error: unknown };

/** Returns workers in virtual time. They need a millisecond for each number, and return counts that the student's code cannot guess. */
function simulateWorkers({ scenario, world, record }: Timed, count: number, failing?: FailingNumber) {
  const [parts, results, waiting]: [Part[], number[], (() => void)[]] = [[], [], []];
  let busy = 0;
  async function run(from: number, to: number): Promise<number> {
    if (busy === count) await new Promise<void>((turn) => waiting.push(turn));
    else busy += 1;
    const number = parts.push({ from, to, line: record(event('worker-starts', { from, to })) });
    const isRange = Number.isInteger(from) && Number.isInteger(to) && from <= to;
    scenario.expect(isRange, 'invalid-range', { from: shown(from), to: shown(to) });
    await world.wait(Math.max(to - from, 0));
    const next = waiting.shift();
    if (next) next();
    else busy -= 1;
    if (failing && from <= failing.number && failing.number < to) {
      record(event('worker-fails', { from, to, error: shownError(failing.error) }));
      throw failing.error;
    }
    const value = from === to ? 0 : number * 1000 + 7;
    record(event('worker-ends', { from, to, value }));
    results.push(value);
    return value;
  }
  return { pool: { count, run } satisfies Workers, parts, results };
}

const dividesWork = ({ from, to, count }: Job): Test =>
  inVirtualTime(async (timed) => {
    const { scenario, stage, world } = timed;
    const { pool, parts, results } = simulateWorkers(timed, count);
    let ms = 0;
    const call = await timed.run(
      'countPrimesOn',
      () => stage.countPrimesOn(pool, from, to),
      () => (ms = world.now),
    );
    const result = call.value();
    scenario.visible = parts.map(({ line }) => line);
    checkParts(parts, { from, to });
    const expected = Math.ceil((to - from) / count);
    const speed = { numbers: to - from, workers: count, found: ms, expected };
    check(ms <= expected * 1.5 + count, 'workers-too-slow', speed);
    scenario.visible = undefined;
    const sum = results.reduce((total, each) => total + each, 0);
    if (result !== sum) throw failure('sum-differs', { results, found: shown(result), expected: sum }).at(call.end);
  });

/** Checks that each number of the range belongs to exactly one part. */
function checkParts(parts: readonly Part[], range: Range): void {
  const wrong = (number: number) =>
    failure('wrong-parts', {
      number,
      ...range,
      workers: parts.filter(({ from, to }) => from <= number && number < to).length,
    });
  let next = range.from;
  for (const { from, to, line } of parts.filter((each) => each.from < each.to).toSorted((a, b) => a.from - b.from)) {
    if (to > range.to) throw wrong(to - 1).at(line);
    if (from !== next) throw wrong(Math.min(from, next)).at(line);
    next = to;
  }
  if (next !== range.to) throw wrong(next);
}

const workerFails = (failing: FailingNumber): Test =>
  inVirtualTime(async (timed) => {
    const { pool } = simulateWorkers(timed, 3, failing);
    const call = await timed.run('countPrimesOn', () => timed.stage.countPrimesOn(pool, 0, 30));
    call.failedWith(failing.error, 'workers.run');
  });

/** The result of a real thread arrives only if the student's code does not block the grader's event loop. */
const onRealThreads = testOf((scenario, stage, _randomOptions, environment) =>
  withThreads(environment, 1, async ([thread]) => {
    const lock = new FairLock();
    const running = new Set<Promise<unknown>>();
    const run = (from: number, to: number) => {
      const job = lock.run(async () => (await thread?.do({ kind: 'count-primes', from, to })) as number);
      running.add(job);
      return job.finally(() => running.delete(job));
    };
    const sum = scenario.start('countPrimesOn', () => stage.countPrimesOn({ count: 1, run }, 0, 3000));
    // Waits until no thread works and no coroutine can start one.
    for (await allCoroutinesBlocked(); running.size > 0; await allCoroutinesBlocked())
      await Promise.allSettled(running);
    checkCount('countPrimesOn(workers, 0, 3000)', sum.value(), { from: 0, to: 3000 });
  }),
);
