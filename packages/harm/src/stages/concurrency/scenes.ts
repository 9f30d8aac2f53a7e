/** The scenes of stage 01. They run in virtual time, and draw when each task or operation runs. */
import { type Cell, type Concurrency, type Mutex, type Task, VirtualWorld } from '@weekend/concurrency';
import { FairLock } from '@weekend/grading/fair-lock';
import type { SceneRun, Scenes, TimeBar } from '../../scenes/scene.ts';

export const scenes: Scenes<Concurrency> = {
  'one-after-another': {
    begins: ['oneAfterAnother', 'allAtOnce'],
    async play(stage) {
      const serial = await runTasks('oneAfterAnother', (tasks) => stage.oneAfterAnother(tasks));
      const concurrent = await runTasks('allAtOnce', (tasks) => stage.allAtOnce(tasks));
      const outcomes = { '0 0': 'before', '900 0': 'serial', '900 400': 'after' };
      return toRun(outcomes, [serial, concurrent]);
    },
  },
  'lost-update': {
    begins: ['incrementUnsafely', 'incrementSafely'],
    async play(stage) {
      const unsafe = await incrementTwice('incrementUnsafely', (cell) => stage.incrementUnsafely(cell));
      const safe = await incrementTwice('incrementSafely', (cell, lock) => stage.incrementSafely(cell, lock));
      return toRun({ '5 5': 'before', '6 5': 'lost', '6 6': 'still-lost', '6 7': 'after' }, [unsafe, safe]);
    },
  },
  'at-most': {
    begins: ['atMost'],
    play: async (stage) =>
      toRun({ 0: 'before', 500: 'after' }, [await runTasks('atMost(2)', (tasks) => stage.atMost(2, tasks))]),
  },
  mutex: {
    begins: ['mutex'],
    async play(stage) {
      const lock: Mutex | undefined = stage.mutex();
      const run = (tasks: Task<void>[]): Promise<unknown> => Promise.all(tasks.map((task) => lock?.run(task)));
      return toRun({ 0: 'before', 900: 'after' }, [await runTasks('lock.run', run)]);
    },
  },
};

/** The bars of one function, and the number that decides the outcome. */
interface Recording {
  title: string;
  bars: TimeBar[];
  result: number;
}

/** `outcomes` maps the results of the recordings to the outcome. */
function toRun(outcomes: Readonly<Record<string, string>>, recordings: readonly Recording[]): SceneRun | undefined {
  const outcome = outcomes[recordings.map(({ result }) => result).join(' ')];
  const groups = recordings.filter(({ bars }) => bars.length > 0).map(({ title, bars }) => ({ title, bars }));
  return outcome ? { outcome, ...(groups.length > 0 && { picture: { kind: 'timeline', groups } }) } : undefined;
}

const durations = { A: 400, B: 200, C: 300 };

/** Runs three tasks. The result is the time at which the last one ends. */
async function runTasks(title: string, run: (tasks: Task<void>[]) => Promise<unknown>): Promise<Recording> {
  const world = new VirtualWorld();
  const bars: TimeBar[] = [];
  const tasks = Object.entries(durations).map(([label, duration]) => () => {
    bars.push({ label, from: world.now, to: world.now + duration });
    return world.wait(duration);
  });
  await world.run(async () => run(tasks));
  return { title, bars, result: Math.max(0, ...bars.map(({ to }) => to)) };
}

const accessMs = 100;

/** Lets two callers increment a cell that stores 5. The result is the number in the cell afterwards. */
async function incrementTwice(
  title: string,
  increment: (cell: Cell, lock: Mutex) => Promise<void>,
): Promise<Recording> {
  const [world, lock] = [new VirtualWorld(), new FairLock()];
  const bars: TimeBar[] = [];
  let stored = 5;
  const addBar = (label: string): void => void bars.push({ label, from: world.now - accessMs, to: world.now });
  const cellOf = (caller: string): Cell => ({
    async read() {
      await world.wait(accessMs);
      addBar(`${caller}: read ${stored}`);
      return stored;
    },
    async write(value) {
      await world.wait(accessMs);
      stored = value;
      addBar(`${caller}: write ${value}`);
    },
  });
  await world.run(() => Promise.all(['A', 'B'].map((caller) => increment(cellOf(caller), lock))));
  return { title, bars, result: Number(stored) };
}
