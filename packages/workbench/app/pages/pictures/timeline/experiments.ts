/** Runs four tasks with the functions of stage 01, and records when each one runs. */
import { type Concurrency, type Task, VirtualWorld } from '@weekend/concurrency';
import type { Bar } from '../../../../server/http-types.ts';

export const recordSerial = (stage: Concurrency): Promise<Bar[]> => record((tasks) => stage.oneAfterAnother(tasks));

export const recordConcurrent = (stage: Concurrency): Promise<Bar[]> => record((tasks) => stage.allAtOnce(tasks));

export const recordLimited = (stage: Concurrency): Promise<Bar[]> => record((tasks) => stage.atMost(2, tasks));

export function recordLocked(stage: Concurrency): Promise<Bar[]> {
  const lock = stage.mutex();
  return record((tasks) => Promise.all(tasks.map((task, i) => (i < 3 ? lock.run(task) : task()))));
}

const durations = { A: 400, B: 150, C: 200, D: 250 };

async function record(run: (tasks: Task<void>[]) => Promise<unknown>): Promise<Bar[]> {
  const world = new VirtualWorld();
  const bars: Bar[] = [];
  const tasks = Object.entries(durations).map(([label, duration]) => () => {
    bars.push({ label, from: world.now, to: world.now + duration });
    return world.wait(duration);
  });
  await world.run(() => run(tasks));
  return bars;
}
