/** Tests a counter in shared memory. Another thread can change it between a read and a write, but not during an `Atomics` call. */

import type { Concurrency } from '@weekend/concurrency';
import * as fc from 'fast-check';
import { runStageCode } from '../../../stage-errors.ts';
import type { RandomOptions } from '../../../suite.ts';
import { check, failure } from '../check.ts';
import { type CoroutineTest, testOf } from '../coroutine-test.ts';
import type { InterleavingPlan, InterleavingResult, JobRunner } from '../thread-jobs.ts';
import { withThreads } from '../threads.ts';

export const sharedCounter = testOf(async (scenario, stage, randomOptions, environment) => {
  for (const way of ['addUnsafely', 'addSafely'] as const)
    for (const each of [times, 1, 0]) checkAlone(stage, way, each);
  await withThreads(environment, 2, async (threads) => {
    const [thread] = threads as [JobRunner];
    const interleave: Interleave = async (way, count, interruptions) => {
      scenario.lines.splice(0);
      const result = (await thread.do({ kind: 'rehearse', way, times: count, interruptions })) as InterleavingResult;
      check(!result.unseen, 'other-array-used', { way });
      for (const line of result.story) scenario.record(line);
      return result;
    };
    // A thread records no lines. So a report shows the function that this thread called last.
    checkAlone(stage, 'addUnsafely', times);
    await checkUnsafe(scenario, interleave);
    checkAlone(stage, 'addSafely', times);
    for (const interruptions of await randomInterruptions(randomOptions))
      await checkSafe(scenario, interleave, interruptions);
    scenario.lines.splice(0);
    if (!environment.instead) await checkParallel(threads);
  });
});

/** Calls a function in a thread, and records only the events of this call. */
type Interleave = (
  way: InterleavingPlan,
  count: number,
  interruptions: readonly number[],
) => Promise<InterleavingResult>;

const times = 5;

/** Tests the function without another thread. If this fails, no thread has to be started. */
function checkAlone(stage: Concurrency, way: InterleavingPlan, calls: number): void {
  const counter = createCounter(3);
  counter.set([7, 8, 9]);
  runStageCode(() => stage[way](counter, calls));
  check(counter[0] === 7 + calls, 'wrong-count', { way, times: calls, found: counter[0] ?? 0, expected: 7 + calls });
  check(counter[1] === 8 && counter[2] === 9, 'other-elements-changed', { way });
}

async function checkUnsafe(scenario: CoroutineTest, interleave: Interleave): Promise<void> {
  const { atomics } = await interleave('addUnsafely', times, []);
  if (atomics > 0) scenario.lines.splice(0);
  check(atomics === 0, 'unsafe-uses-atomics');
  const { value, added } = await interleave('addUnsafely', times, always);
  check(value < times + added, 'unsafe-loses-nothing', { times, added });
}

const always = Array.from({ length: 40 }, (_each, index) => index);

/** Returns several lists of moments at which the other thread changes the counter: never, once, always, and at random moments. */
async function randomInterruptions({ seed, seeds }: RandomOptions): Promise<number[][]> {
  const moments = fc.uniqueArray(fc.nat({ max: 4 * times }), { maxLength: times });
  return [[], [0], [1], [2], [3], always, ...(await fc.sample(moments, { seed, numRuns: seeds }))];
}

/** If an update is lost, reports the smallest run that loses one: with a single interruption if possible, and few additions. */
async function checkSafe(scenario: CoroutineTest, interleave: Interleave, all: readonly number[]): Promise<void> {
  const first = await interleave('addSafely', times, all);
  if (first.value === times + first.added) return;
  for (const interruptions of [...all.map((moment) => [moment]), all])
    for (let count = 1; count <= times; count += 1) {
      const { value, added, deciding } = await interleave('addSafely', count, interruptions);
      const values = { times: count, added, found: value, expected: count + added };
      if (value !== values.expected) throw failure('count-lost', values).at(scenario.lines[deciding] ?? {});
    }
  throw failure('count-lost', { times, added: first.added, found: first.value, expected: times + first.added });
}

/** Two threads add at the same time, without a given order. */
async function checkParallel(threads: readonly JobRunner[]): Promise<void> {
  const each = 20_000;
  const [counter, gate] = [createCounter(), createCounter()];
  await Promise.all(
    threads.map((thread) => thread.do({ kind: 'add', counter, times: each, gate, all: threads.length })),
  );
  const expected = each * threads.length;
  check(counter[0] === expected, 'parallel-updates-lost', { times: each, found: counter[0] ?? 0, expected });
}

const createCounter = (length = 1): Int32Array =>
  new Int32Array(new (globalThis.SharedArrayBuffer ?? ArrayBuffer)(length * Int32Array.BYTES_PER_ELEMENT));
