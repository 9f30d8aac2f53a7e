/**
 * Sparrow §3: tests that all tasks of a job share their probes. With two probes of its own, a task could wait for two busy
 * workers while a worker that another task has probed is free.
 */
import type { Scheduling } from '@weekend/scheduling';
import { drawWorkers } from '@weekend/scheduling/sparrow';
import { Random } from '@weekend/simulator';
import type { MilestoneTest } from '../../../suite.ts';
import { check } from '../check.ts';
import { runExamples, runRandomExamples, type StageCalls } from '../stage-calls.ts';
import type { Workers } from '../texts/values.ts';

export const batchSampling: MilestoneTest<Scheduling> = (stage, randomOptions) =>
  runExamples(stage, [
    (calls) => checkProbe(calls, [7, 7, 3, 9, 3, 1, 8], 2),
    (calls) => checkProbe(calls, [0, 0, 0, 0, 0, 0, 0, 0, 0, 4], 1),
    (calls) => checkPlace(calls, [7, 0, 9, 5], [2, 0, 3, 1], 2),
    (calls) => checkPlace(calls, [7, 3, 9, 5], [11, 9, 100, 10], 2),
    checkEachWorkerIsProbed,
  ]) ??
  runRandomExamples(stage, randomOptions, (calls, random, size) => {
    const workers = checkProbe(calls, drawWorkers(random, 8 * size, size), size);
    const queueLengths = workers.map(() => random.between(0, 12));
    checkPlace(calls, workers, queueLengths, size);
  }) ??
  runExamples(stage, [(calls) => checkLargeJobs(calls, new Random(randomOptions.seed, 'large jobs'))]);

function checkProbe(calls: StageCalls, draws: readonly number[], tasks: number): number[] {
  const workers = calls.probe(draws, tasks);
  checkWorkers({ call: 'probe', tasks, given: draws, returned: workers }, 2 * tasks);
  return workers;
}

function checkPlace(calls: StageCalls, given: readonly number[], queueLengths: readonly number[], tasks: number): void {
  const input = { call: 'place', tasks, given, returned: calls.place(given, queueLengths, tasks) };
  checkWorkers(input, tasks);
  // With equally short queues, any worker is correct. So the test compares only the lengths of the chosen queues.
  const lengthOf = (worker: number): number => queueLengths[given.indexOf(worker)] as number;
  const best = given.toSorted((a, b) => lengthOf(a) - lengthOf(b)).slice(0, tasks);
  const [lengths, shortest] = [input.returned.map(lengthOf), best.map(lengthOf)];
  check(sum(lengths) <= sum(shortest), 'long-queues', { ...input, lengths, best, shortest });
}

const sum = (numbers: readonly number[]): number => numbers.reduce((total, number) => total + number, 0);

function checkWorkers(input: Workers, length: number): void {
  const { given, returned } = input;
  const twice = returned.find((worker, i) => returned.indexOf(worker) < i);
  const unknown = returned.find((worker) => !given.includes(worker));
  check((twice ?? unknown) === undefined && returned.length === length, 'wrong-workers', { ...input, twice, unknown });
}

/** Probes 2 of 3 workers 12 times. Each worker is at each position of `draws` equally often. */
function checkEachWorkerIsProbed(calls: StageCalls): void {
  const orders = '012 021 102 120 201 210 0121 0212 1020 1202 2010 2101'.split(' ');
  const probed = orders.flatMap((order) => checkProbe(calls, [...order].map(Number), 1));
  for (const worker of [0, 1, 2]) check(probed.includes(worker), 'worker-never-probed', { worker });
}

/** Checks that `probe` prefers no part of the cluster. By chance, the mean of its 1,000 workers differs from 5,000 by about 90. */
function checkLargeJobs(calls: StageCalls, random: Random): void {
  const numbers = (length: number, below: number): number[] => Array.from({ length }, () => random.below(below));
  const probed = Array.from({ length: 5 }, () => checkProbe(calls, numbers(500, 10_000), 100));
  const mean = Math.round(sum(probed.flat()) / 1000);
  check(Math.abs(mean - 5000) < 600, 'biased-probes', { mean });
  for (const workers of probed) checkPlace(calls, workers, numbers(workers.length, 2000), 100);
}
