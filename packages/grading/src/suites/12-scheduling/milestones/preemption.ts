/** Borg §2.5: tests that a task evicts only less important ones, and keeps every task that can stay. */
import type { Machine, Scheduling, Task } from '@weekend/scheduling';
import type { MilestoneTest } from '../../../suite.ts';
import { hasRoom, idsOf, machine, randomTask, roomFor } from '../cell.ts';
import { check, failure } from '../check.ts';
import { runRandomExamples, type StageCalls } from '../stage-calls.ts';

export const preemption: MilestoneTest<Scheduling> = (stage, randomOptions) =>
  runRandomExamples(stage, randomOptions, (calls, random, size) => {
    // The machines are nearly full, so that tasks must be evicted. On the first one, most tasks have the same size.
    for (const shared of [{ cpu: 1, memory: 1 }, {}, { job: 'web', count: 9 }]) {
      const tasks = Array.from({ length: random.between(size - 1, size + 1) }, (_, i) =>
        randomTask(random, `t${i + 2}`, random.happens(0.8) ? shared : {}),
      );
      const total = (resource: 'cpu' | 'memory'): number =>
        tasks.reduce((sum, each) => sum + each[resource], random.between(0, 4) / 2) || 4;
      const t1 = randomTask(random, 't1', { job: 'web', count: 9, priority: random.pick([0, 10, 100, 200]) });
      checkEviction(calls, machine('m1', total('cpu'), total('memory'), tasks), t1);
    }
  });

/** Accepts every correct answer, because several sets of tasks can make enough room. */
function checkEviction(calls: StageCalls, on: Machine, wanted: Task): void {
  const evicted = calls.preempt(on, wanted);
  const input = { ...roomFor(on, wanted), priority: wanted.priority, evicted };
  const fitsWithout = (tasks: readonly Task[]): boolean => hasRoom(without(on, tasks), wanted);
  const leftBy = (tasks: readonly Task[]) => ({ ...input, left: roomFor(without(on, tasks), wanted).free });
  const lower = on.tasks.filter(({ priority }) => priority < wanted.priority);
  const isPossible = fitsWithout(lower);
  if (evicted === undefined) {
    check(!isPossible, 'gives-up-too-early', { ...leftBy(lower), lower: fitsWithout([]) ? [] : idsOf(lower) });
    return;
  }
  const victims = evicted.map((id, i) => {
    const victim = on.tasks.find((each) => each.id === id);
    check(victim !== undefined && evicted.indexOf(id) === i, 'unexpected-id', { call: 'preempt', id });
    check(lower.includes(victim), 'evicts-an-important-task', { ...input, task: id, own: victim.priority });
    return victim;
  });
  check(fitsWithout(victims), 'still-no-room', { ...leftBy(victims), isPossible });
  for (const victim of victims) {
    const others = victims.filter((each) => each !== victim);
    check(!fitsWithout(others), 'needless-eviction', { ...leftBy(others), task: victim.id, others: idsOf(others) });
    // With victims of different sizes, the task allows more than one choice.
    const instead = lower.find(
      (each) =>
        !victims.includes(each) &&
        each.priority < victim.priority &&
        victims.every(({ cpu, memory }) => cpu === each.cpu && memory === each.memory),
    );
    if (!instead) continue;
    const priorities = [instead.priority, victim.priority];
    throw failure('evicts-the-wrong-task', { ...input, task: victim.id, instead: instead.id, priorities });
  }
}

const without = (on: Machine, tasks: readonly Task[]): Machine => ({
  ...on,
  freeCpu: tasks.reduce((free, { cpu }) => free + cpu, on.freeCpu),
  freeMemory: tasks.reduce((free, { memory }) => free + memory, on.freeMemory),
});
