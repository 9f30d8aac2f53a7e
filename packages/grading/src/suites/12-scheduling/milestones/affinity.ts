/**
 * Tests Nomad's anti-affinity, which keeps the tasks of a job apart, and affinity, which draws a task to machines with
 * certain labels.
 */
import type { Machine, Scheduling, Task } from '@weekend/scheduling';
import type { MilestoneTest } from '../../../suite.ts';
import { hasRoom, machine, randomAffinities, randomMachine, randomTask, task } from '../cell.ts';
import { check } from '../check.ts';
import { countCollisions, isScore, scoreOf, scoreParts } from '../expected-score.ts';
import { runExamples, runRandomExamples, type StageCalls } from '../stage-calls.ts';

export const affinity: MilestoneTest<Scheduling> = (stage, randomOptions) =>
  runExamples(stage, [
    (calls) => checkScore(calls, machine('m1', 4, 4, [ofWeb('t2')]), ofWeb('t1')),
    // Two other tasks of the job run on the machine, and the job has four tasks. So the score for anti-affinity is -0.75.
    (calls) => checkScore(calls, machine('m1', 8, 8, [ofWeb('t2'), ofWeb('t3'), task('t4')]), ofWeb('t1')),
    (calls) => checkScore(calls, labelled('ssd'), withLabels(['ssd', 50])),
    (calls) => checkScore(calls, labelled('ssd'), withLabels(['ssd', 50], ['gpu', 50])),
    (calls) => checkScore(calls, labelled('old'), withLabels(['ssd', 50], ['old', -100])),
    (calls) => checkScore(calls, machine('m1', 8, 8), withLabels(['ssd', 50])),
    (calls) => checkScore(calls, labelled('ssd', 'old'), withLabels(['ssd', 50], ['old', -50])),
    (calls) => checkScore(calls, machine('m1', 8, 8, ['t2', 't3', 't4'].map(ofWeb)), ofWeb('t1')),
    (calls) => checkScore(calls, labelled('ssd'), withLabels(['ssd', 50], ['ssd', -10])),
  ]) ??
  runRandomExamples(stage, randomOptions, (calls, random, size) => {
    const jobs = { job: 'web', count: 8 };
    const m1 = randomMachine(random, 'm1', size, random.happens(0.7) ? jobs : { job: 'web2', count: 3 });
    const t1 = randomTask(random, 't1', { ...jobs, affinities: randomAffinities(random) });
    if (hasRoom(m1, t1)) checkScore(calls, m1, t1);
  });

const ofWeb = (id: string): Task => task(id, { job: 'web', count: 4 });
const labelled = (...labels: string[]): Machine => ({ ...machine('m1', 8, 8), labels });

const withLabels = (...weights: [string, number][]): Task =>
  task('t1', { affinities: weights.map(([label, weight]) => ({ label, weight })) });

function checkScore(calls: StageCalls, on: Machine, wanted: Task): void {
  const scores = { score: calls.score(on, wanted), expected: scoreOf(on, wanted) };
  const input = {
    count: wanted.count,
    affinities: wanted.affinities,
    labels: on.labels,
    collisions: countCollisions(on, wanted),
  };
  check(isScore(scores), 'wrong-score', { ...scores, ...input, parts: scoreParts(on, wanted) });
}
