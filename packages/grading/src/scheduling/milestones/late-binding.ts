/** Sparrow §3: tests that a worker with a free slot requests its next task from the job with the oldest reservation. */
import type { Scheduling } from '@weekend/scheduling';
import type { MilestoneTest } from '../../suite.ts';
import { check, event } from '../check.ts';
import { runExamples, runRandomExamples, type StageCalls } from '../stage-calls.ts';

export const lateBinding: MilestoneTest<Scheduling> = (stage, randomOptions) =>
  runExamples(stage, [
    (calls) => checkWorker(calls, ['a', 'b'], { a: 1, b: 1 }),
    (calls) => checkWorker(calls, ['a', 'b', 'c'], { b: 2, c: 1 }),
    (calls) => checkWorker(calls, ['a'], { a: 3 }),
    (calls) => checkWorker(calls, ['a', 'b'], {}),
    (calls) =>
      checkWorker(
        calls,
        Array.from({ length: 40 }, (_, i) => `job${i}-`),
        { 'job38-': 1, 'job39-': 1 },
      ),
  ]) ??
  runRandomExamples(stage, randomOptions, (calls, random, size) => {
    const jobs = ['a', 'b', 'c', 'd'];
    const tasks = Object.fromEntries(jobs.map((job) => [job, random.between(0, 2)]));
    checkWorker(
      calls,
      Array.from({ length: size }, () => random.pick(jobs)),
      tasks,
    );
  });

/** Gives a worker free slots until it finds no more tasks. `tasks`: the number of remaining tasks of each job. */
function checkWorker(calls: StageCalls, reservedBy: readonly string[], tasks: Readonly<Record<string, number>>): void {
  const reservations = [...reservedBy];
  const left = new Map(Object.entries(tasks));
  /** The reservations that a correct worker still has. */
  let expected = [...reservedBy];
  const requests: string[] = [];

  for (let slot = 1; slot <= reservedBy.length + 1; slot++) {
    const job = expected.find((each) => (left.get(each) ?? 0) > 0);
    expected = job === undefined ? [] : expected.slice(expected.indexOf(job) + 1);
    const received: { job: string; task: string }[] = [];
    const task = calls.nextTask(reservations, (requested) => {
      const count = left.get(requested) ?? 0;
      requests.push(requested);
      const result = count > 0 ? `${requested}${count}` : 'undefined';
      calls.story.push(`  requestTask(${requested}) → ${result}`);
      calls.addEvent(event('task-requested', { job: requested, result }));
      if (count === 0) return undefined;
      left.set(requested, count - 1);
      received.push({ job: requested, task: `${requested}${count}` });
      return `${requested}${count}`;
    });

    const [first, second] = received;
    check(second === undefined, 'task-lost', { task: first?.task ?? '', other: second?.task ?? '' });
    check(first !== undefined || job === undefined, 'idle-slot', { job: job ?? '' });
    check(task === first?.task, 'wrong-task', { task: task ?? 'undefined', expected: first?.task ?? 'undefined' });
    const again = requests.find((each) => count(requests, each) > count(reservedBy, each));
    check(again === undefined, 'reservation-used-twice', { job: again ?? '' });
    check(first?.job === job, 'newer-reservation-first', { job: first?.job ?? '', expected: job ?? '' });
  }
}

const count = (jobs: readonly string[], job: string): number => jobs.filter((each) => each === job).length;
