/**
 * Compares the reference with published numbers: Sparrow's response times, and the machines that a production cluster needs.
 * `node bench/published-numbers.ts 3` takes 3 seeds instead of 20.
 */
import { compactCell, emptyMachine, pack } from '@weekend/scheduling/packing';
import {
  batchSampling,
  drawJobs,
  perTaskSampling,
  publishedWorkload,
  randomPlacement,
  runCentral,
  runLateBinding,
  runSampling,
} from '@weekend/scheduling/sparrow';
import { Random } from '@weekend/simulator';
import { scheduling } from '../scheduling.ts';
import { type ClusterTrace, readTrace } from './trace.ts';

const seeds = Array.from({ length: Number(process.argv[2] ?? 20) }, (_, i) => i + 1);

console.log(`Means of ${seeds.length} seeds, and their range.\n`);
compareSparrow();
const trace = readTrace();
if (trace) packTrace(trace);
else console.log('\nSkipped the cluster trace of Alibaba: see "Public data" in packages/tools/README.md.');

function compareSparrow(): void {
  const runs = seeds.map((seed) => {
    const random = (use: string) => new Random(seed, use);
    const jobs = drawJobs(random('jobs'), publishedWorkload);
    return {
      random: runSampling(jobs, publishedWorkload, randomPlacement(random('random'), publishedWorkload)),
      perTask: runSampling(jobs, publishedWorkload, perTaskSampling(random('per-task'), publishedWorkload)),
      batch: runSampling(jobs, publishedWorkload, batchSampling(random('batch'), publishedWorkload, scheduling)),
      late: runLateBinding(jobs, publishedWorkload, random('late'), scheduling),
      central: runCentral(jobs, publishedWorkload),
    };
  });
  const { workers, slots, load } = publishedWorkload;
  console.log(`Sparrow: ${workers} workers with ${slots} slots, ${100 * load} % load`);
  for (const policy of ['random', 'perTask', 'batch', 'late', 'central'] as const)
    print(
      `  response time in ms, ${policy}`,
      runs.map((run) => run[policy]),
      0,
    );
  const batch = print(
    '  batch / per-task (published .73)',
    runs.map((run) => run.batch / run.perTask),
    3,
  );
  const late = print(
    '  late / central (published 1.05)',
    runs.map((run) => run.late / run.central),
    3,
  );
  expected('batch / per-task from .68 to .80', batch >= 0.68 && batch <= 0.8);
  expected('late binding within 8 % of the central scheduler', late <= 1.08);
}

function packTrace({ machines, tasks }: ClusterTrace): void {
  console.log(`\nA production cluster of 2023: ${machines.length} machines, ${tasks.length} tasks`);
  const used = (limit: number, someSeeds = seeds) =>
    someSeeds.map(
      (seed) => pack(machines.map(emptyMachine), tasks, limit, new Random(seed, 'packing'), scheduling.select).used,
    );
  const means = new Map(
    [1, 2, 3, 4, 6, 8, 11, 16, 32, 64].map((limit) => [
      limit,
      print(`  machines in use, ${limit} compared`, used(limit), 0),
    ]),
  );
  // Uses only three seeds, because this calculation is slow and gives nearly the same result for each seed.
  print('  machines in use, all compared', used(machines.length, seeds.slice(0, 3)), 0);
  expected('11 candidates use at most 1,215 machines', (means.get(11) ?? 0) <= 1215);
  for (const limit of [1, 2, 11]) {
    const trials = Array.from({ length: 11 }, (_, i) =>
      compactCell(machines, tasks, limit, new Random(i + 1, 'compaction'), scheduling.select),
    );
    const ninth = trials.toSorted((a, b) => a - b)[9];
    console.log(`${`  compacted cell, ${limit} compared`.padEnd(44)}${ninth} machines (90th percentile of 11 trials)`);
  }
}

/** Prints and returns the mean of the values. */
function print(label: string, values: readonly number[], digits: number): number {
  const mean = values.reduce((sum, value) => sum + value, 0) / values.length;
  const range = `${Math.min(...values).toFixed(digits)} to ${Math.max(...values).toFixed(digits)}`;
  console.log(`${label.padEnd(44)}${mean.toFixed(digits).padStart(6)}   (${range})`);
  return mean;
}

function expected(what: string, holds: boolean): void {
  console.log(`  ${holds ? '✔' : '✘'} ${what}`);
  if (!holds) process.exitCode = 1;
}
