/** Runs a scenario in virtual time: waiting takes no real time, and its duration is measured to the millisecond. */
import { allCoroutinesBlocked, type Concurrency, VirtualWorld, type World } from '@weekend/concurrency';
import type { CallStatus } from '../../async-scenario.ts';
import { check, event } from './check.ts';
import { type Coroutine, type CoroutineTest, describeEnd, type Line, type Test, testOf } from './coroutine-test.ts';
import { shown } from './lists.ts';

export interface Timed {
  scenario: CoroutineTest;
  stage: Concurrency;
  world: World;
  /** Records an event with its time. */
  record(text: string): Line;
  /** Starts a function of the student, and records its end. Then advances the time until no coroutine waits for a timer. */
  run<T>(name: string, act: () => Promise<T>, onEnd?: () => void): Promise<Coroutine<T>>;
  /** Advances the time until no coroutine waits for a timer. */
  finish(): Promise<void>;
}

export const inVirtualTime = (act: (timed: Timed) => Promise<void>): Test =>
  testOf((scenario, stage) => {
    const world = new VirtualWorld();
    const withTime = (text: string) => event('at', { ms: world.now, event: text });
    const run: Timed['run'] = async (name, call, onEnd) => {
      const coroutine = scenario.start(name, call, (status) => {
        onEnd?.();
        return withTime(describeEnd(name, status));
      });
      await finish(world);
      return coroutine;
    };
    const record = (text: string) => scenario.record(withTime(text));
    return act({ scenario, stage, world, record, run, finish: () => finish(world) });
  });

/** Runs `use` three times in sequence, and then three times concurrently. The results and errors must be the same. */
export const callsOverlap = (name: string, use: (timed: Timed, number: number) => Promise<unknown>): Test =>
  inVirtualTime(async (timed) => {
    const run = async (...numbers: number[]) => {
      const calls = numbers.map((number) => timed.scenario.start(name, () => use(timed, number)));
      await timed.finish();
      return calls.map(({ status }) => shownStatus(status));
    };
    const inSequence = [...(await run(1)), ...(await run(2)), ...(await run(3))];
    for (const [i, together] of (await run(1, 2, 3)).entries())
      check(together === inSequence[i], 'calls-share-state', { name, alone: `${inSequence[i]}`, together });
  });

function shownStatus(status: CallStatus<unknown>): string {
  if (status.kind === 'running') return 'Promise { <pending> }';
  return status.kind === 'done' ? shown(status.value) : `throw ${shown(status.error)}`;
}

async function finish(world: VirtualWorld): Promise<void> {
  for (let waits = 0; ; waits += 1) {
    await allCoroutinesBlocked();
    check(waits < mostWaits, 'endless-waits', { waits: mostWaits });
    if (!world.wakeNext()) return;
  }
}

const mostWaits = 20_000;
