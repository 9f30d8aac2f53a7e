/** Sparrow §3: tests that a worker with a free slot requests its next task from the job with the oldest reservation. */
import type { Scheduling } from '@weekend/scheduling';
import type { MilestoneTest } from '../../../suite.ts';
import { check, event, failure } from '../check.ts';
import { runExamples, runRandomExamples, type StageCalls } from '../stage-calls.ts';
import { formatArray, quote } from '../texts/values.ts';

export const lateBinding: MilestoneTest<Scheduling> = (stage, randomOptions) =>
  runExamples(stage, [
    (calls) => checkWorker(calls, ['a', 'b'], { a: 1, b: 1 }),
    (calls) => checkWorker(calls, ['a', 'b', 'c'], { b: 2, c: 1 }),
    (calls) => checkWorker(calls, ['a'], { a: 3 }),
    (calls) => checkWorker(calls, ['a', 'b'], {}),
    (calls) => checkWorker(calls, manyJobs, { 'job38-': 1, 'job39-': 1 }),
  ]) ??
  runRandomExamples(stage, randomOptions, (calls, random, size) => {
    const jobs = ['a', 'b', 'c', 'd'];
    const tasks = Object.fromEntries(jobs.map((job) => [job, random.between(0, 2)]));
    const reservedBy = Array.from({ length: size }, () => random.pick(jobs));
    checkWorker(calls, reservedBy, tasks);
  });

const manyJobs = Array.from({ length: 40 }, (_, i) => `job${i}-`);

/** Gives a worker free slots until it finds no more tasks. `tasks`: the number of remaining tasks of each job. */
function checkWorker(calls: StageCalls, jobs: readonly string[], tasks: Readonly<Record<string, number>>): void {
  const reservations = [...jobs];
  const left = new Map(Object.entries(tasks));
  /** The reservations that a correct worker still has. */
  let expected = [...jobs];
  const requests: Request[] = [];
  const requestTask = (job: string): string | undefined => {
    const remaining = left.get(job) ?? 0;
    const task = remaining > 0 ? `${job}${remaining}` : undefined;
    if (task) left.set(job, remaining - 1);
    const requested = event('task-requested', { job: quote(job), result: quote(task) });
    requests.push({ job, task, event: requested });
    calls.story.push(`  requestTask(${job}) → ${task}`);
    calls.addEvent(requested);
    return task;
  };
  let returned: string | undefined;

  for (let slot = 1; slot <= jobs.length + 1; slot++) {
    const job = expected.find((each) => (left.get(each) ?? 0) > 0);
    expected = job === undefined ? [] : expected.slice(expected.indexOf(job) + 1);
    const [earlier, previous, isRemoved] = [
      requests.length,
      returned,
      job !== undefined && !reservations.includes(job),
    ];
    const task = calls.nextTask(reservations, requestTask);
    returned = event('reservations-left', { result: quote(task), left: formatArray(reservations.map(quote)) });
    calls.addEvent(returned);

    const [first, second] = requests.slice(earlier).filter((each) => each.task);
    calls.deciding = second?.event ?? (isRemoved ? previous : undefined);
    if (second) throw failure('task-lost', { jobs, task: `${first?.task}`, other: `${second.task}` });
    if (job && !first) throw failure('idle-slot', { jobs, job, isRemoved });
    check(task === first?.task, 'wrong-task', { jobs, task, received: first?.task });
    checkRequestCounts(calls, jobs, requests);
    calls.deciding = first?.event;
    check(first?.job === job, 'newer-reservation-first', { jobs, job: `${first?.job}`, expected: `${job}` });
  }
}

/** A call of `requestTask`, with its result and its line in the report. */
type Request = { job: string; task: string | undefined; event: string };

function checkRequestCounts(calls: StageCalls, jobs: readonly string[], requests: readonly Request[]): void {
  const asked = requests.map(({ job }) => job);
  const again = requests.findLast(({ job }) => count(asked, job) > count(jobs, job));
  if (!again) return;
  calls.deciding = again.event;
  throw failure('reservation-used-twice', { jobs, job: again.job, requests: count(asked, again.job) });
}

const count = (jobs: readonly string[], job: string): number => jobs.filter((each) => each === job).length;
