/** The scenes of stage 01. They run in virtual time, and draw when each task or operation runs. */
import { type Cell, type Concurrency, type Mutex, type Task, VirtualWorld } from '@weekend/concurrency';
import { FairLock } from '@weekend/grading/fair-lock';
import type { TimeBar, TimeGroup } from '../../scenes/picture.ts';
import type { SceneRun, Scenes } from '../../scenes/scene.ts';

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
      return toRun(
        { '5 5': 'before', '6 5': 'lost', '6 6': 'still-lost', '6 7': 'after' },
        [unsafe, safe],
        incrementsEnd,
      );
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

/** The picture of one function, and the number that decides the outcome. */
interface Recording {
  group: TimeGroup;
  result: number;
}

/** The end of the time axis, in milliseconds. */
const [tasksEnd, incrementsEnd] = [900, 40];

/** `outcomes` maps the results of the recordings to the outcome. */
export function toRun(
  outcomes: Readonly<Record<string, string>>,
  recordings: readonly Recording[],
  end = tasksEnd,
): SceneRun | undefined {
  const outcome = outcomes[recordings.map(({ result }) => result).join(' ')];
  const groups = recordings.map(({ group }) => group);
  return outcome ? { outcome, picture: { kind: 'timeline', end, groups } } : undefined;
}

const taskColours = ['blue', 'orange', 'green'] as const;
const durations = { A: 400, B: 200, C: 300 };

/** Runs three tasks, which wait or block the thread. The result is the time at which the last one ends. */
export async function runTasks(
  title: string,
  run: (tasks: Task<void>[]) => Promise<unknown>,
  spend: 'wait' | 'block' = 'wait',
): Promise<Recording> {
  const world = new VirtualWorld();
  const rows = Object.entries(durations).map(([label, duration]) => ({ label, duration, bars: [] as TimeBar[] }));
  const tasks = rows.map(({ duration, bars }, i) => async () => {
    bars.push({ from: world.now, to: world.now + duration, text: `${duration} ms`, colour: taskColours[i] ?? 'grey' });
    await world[spend](duration);
  });
  await runToEnd(world, async () => run(tasks));
  const result = Math.max(0, ...rows.flatMap(({ bars }) => bars.map(({ to }) => to)));
  return { group: { title, rows, ...(result > 0 && { result: `${result} ms` }) }, result };
}

/** Also lets the operations finish that the student's code has started without `await`. */
const runToEnd = (world: VirtualWorld, main: () => Promise<unknown>): Promise<void> =>
  world.run(() => main().then(() => world.wait(tasksEnd)));

const accessMs = 10;

/** Lets two callers increment a cell that stores 5. The result is the number in the cell afterwards. */
export async function incrementTwice(
  title: string,
  increment: (cell: Cell, lock: Mutex) => Promise<void>,
): Promise<Recording> {
  const [world, lock] = [new VirtualWorld(), new FairLock()];
  const rows = ['A', 'B'].map((label) => ({ label, bars: [] as TimeBar[] }));
  let stored = 5;
  const cellOf = (bars: TimeBar[]): Cell => ({
    async read() {
      await world.wait(accessMs);
      bars.push({ from: world.now - accessMs, to: world.now, text: `read ${stored}`, colour: 'blue' });
      return stored;
    },
    async write(value) {
      await world.wait(accessMs);
      stored = value;
      bars.push({ from: world.now - accessMs, to: world.now, text: `write ${value}`, colour: 'orange' });
    },
  });
  await runToEnd(world, () => Promise.all(rows.map(({ bars }) => increment(cellOf(bars), lock))));
  return { group: { title, rows, result: `cell = ${stored}` }, result: Number(stored) };
}
