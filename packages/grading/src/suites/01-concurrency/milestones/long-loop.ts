/** Tests that a long loop lets other functions run, because a coroutine keeps the thread until it awaits something. */
import { Random } from '@weekend/simulator';
import { inOrder } from '../../../async-scenario.ts';
import type { RandomOptions } from '../../../suite.ts';
import { check } from '../check.ts';
import { errorsOf, type Test } from '../coroutine-test.ts';
import { inVirtualTime, type Timed } from '../in-virtual-time.ts';
import { shown } from '../lists.ts';

export const longLoop = inOrder((randomOptions) => [
  ...[...loops, ...randomLoops(randomOptions)].map((loop) => letsOthersRun([loop])),
  letsOthersRun([even(2, 100), even(3, 100)]),
  // The step fails before the first pause, or after it.
  ...errorsOf('step 7').flatMap((error) => [0, 5].map((ms) => aStepFails(error, ms))),
]);

/** The longest allowed delay in milliseconds. The stub states this limit, and that a step takes at most 5 ms. */
const longestWait = 20;

/** The duration of each step in milliseconds. */
type Loop = readonly number[];

const even = (ms: number, count: number): Loop => Array.from({ length: count }, () => ms);

const loops = [even(1, 200), even(5, 61), [...even(0, 50), ...even(5, 9)], even(5, 5), even(1, 1), []];

/** A step can take any time up to 5 ms, so a loop that pauses only slightly too late is found in one of these loops. */
const randomLoops = ({ seed, seeds }: RandomOptions): Loop[] =>
  Array.from({ length: Math.ceil(seeds / 5) }, (_each, index) => {
    const random = new Random(seed + index, 'long-loop');
    return Array.from({ length: 60 }, () => random.between(0, 5));
  });

/** While the loops run, another function wants to run four times per millisecond. */
const letsOthersRun = (all: readonly Loop[]): Test =>
  inVirtualTime(async (timed) => {
    const { scenario, world } = timed;
    let steps = 0;
    let longest = { ms: 0, steps: 0 };
    // Starts the measurement before the loops, because they may block the thread until they end.
    scenario.start('world.wait', async () => {
      do {
        const [due, stepsBefore] = [world.now + 0.25, steps];
        await world.wait(0.25);
        if (world.now - due > longest.ms) longest = { ms: world.now - due, steps: steps - stepsBefore };
      } while (coroutines.some(({ running }) => running));
    });
    const coroutines = all.map((loop) => start(timed, loop, () => (steps += 1)));
    await timed.finish();
    for (const coroutine of coroutines) coroutine.value();
    const most = all.length * longestWait;
    check(longest.ms <= most, 'loop-blocks-thread', { steps: longest.steps, ms: Math.ceil(longest.ms), most });
  });

function start({ scenario, stage, world }: Timed, loop: Loop, onStep: () => void) {
  const steps = loop.length;
  let done = 0;
  const step = (index: number) => {
    scenario.expect(index === done && index < steps, 'wrong-step', { step: shown(index), done, steps });
    done += 1;
    onStep();
    world.block(loop[index] ?? 0);
  };
  return scenario.start('longLoop', async () => {
    await stage.longLoop(world, steps, step);
    check(done === steps, 'steps-missing', { found: done, expected: steps });
  });
}

const aStepFails = (error: unknown, stepMs: number): Test =>
  inVirtualTime(async ({ scenario, stage, world, finish }) => {
    let last = -1;
    const loop = scenario.start('longLoop', () =>
      stage.longLoop(world, 50, (index) => {
        last = index;
        world.block(stepMs);
        if (index === 7) throw error;
      }),
    );
    await finish();
    loop.failedWith(error, 'step(7)');
    check(last === 7, 'step-after-error', { step: last });
  });
