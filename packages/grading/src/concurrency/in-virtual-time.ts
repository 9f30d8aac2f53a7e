/** Runs a scenario in virtual time: waiting takes no real time, and its duration is measured to the millisecond. */
import { allCoroutinesBlocked, VirtualWorld, type World } from '@weekend/concurrency';
import type { RuleViolation, TestEnvironment } from '../suite.ts';
import { check, event } from './check.ts';
import { type CoroutineTest, runScenario } from './coroutine-test.ts';
import { shown } from './lists.ts';

export interface Timed {
  scenario: CoroutineTest;
  world: World;
  /** Records an event with its time. */
  record(text: string): void;
  /** Advances the time until no coroutine waits for a timer. */
  finish(): Promise<void>;
}

export const inVirtualTime = (
  environment: TestEnvironment,
  act: (timed: Timed) => Promise<void>,
): Promise<RuleViolation | undefined> =>
  runScenario(environment, (scenario) => {
    const world = new VirtualWorld();
    return act({
      scenario,
      world,
      record: (text) => scenario.record(event('at', { ms: world.now, event: text })),
      finish: () => finish(world),
    });
  });

/** Runs `use` three times in sequence, and then three times concurrently. The results and errors must be the same. */
export const callsOverlap = (
  environment: TestEnvironment,
  name: string,
  use: (world: World, number: number) => Promise<unknown>,
): Promise<RuleViolation | undefined> =>
  inVirtualTime(environment, async ({ scenario, world, finish }) => {
    const run = async (...numbers: number[]) => {
      const calls = numbers.map((number) => scenario.start(name, () => use(world, number)));
      await finish();
      return calls.map(({ status }) => shown(status, 4));
    };
    const alone = [...(await run(1)), ...(await run(2)), ...(await run(3))];
    check(alone.join() === (await run(1, 2, 3)).join(), 'calls-not-independent', { name });
  });

async function finish(world: VirtualWorld): Promise<void> {
  for (let waits = 0; ; waits += 1) {
    await allCoroutinesBlocked();
    check(waits < mostWaits, 'endless-waits', { waits: mostWaits, ms: world.now });
    if (!world.wakeNext()) return;
  }
}

const mostWaits = 20_000;
