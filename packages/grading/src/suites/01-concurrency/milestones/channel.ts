/** Tests a channel with a limited capacity. `send` waits for room, `receive` waits for a value, and the channel can be closed. */
import type { Channel, Concurrency } from '@weekend/concurrency';
import * as fc from 'fast-check';
import { inOrder } from '../../../async-scenario.ts';
import { ChannelUnderTest } from '../channel-under-test.ts';
import { type CoroutineTest, shortest, type Test, testOf, unusualValues } from '../coroutine-test.ts';
import { callsOverlap } from '../in-virtual-time.ts';
import { manyInterleavings, runMicrotasks } from '../interleavings.ts';

export const channel = inOrder(() => [
  ...scripts.map(([capacity, steps]) => checkActions(capacity, steps.map(alone))),
  // A coroutine that one of the three calls wakes can continue only after the third call.
  ...[1, 2].flatMap((capacity) =>
    situations.flatMap((before) => threeSteps.map((steps) => checkActions(capacity, [before, steps].flatMap(atOnce)))),
  ),
  checkActions(2, [...anyValues.map((value) => alone({ value })), ...anyValues.map(() => alone('receive'))]),
  checkActions(
    2,
    anyValues.flatMap((value) => atOnce(['receive', { value }])),
  ),
  ...[3, 9].map((capacity) => checkActions(capacity, manyValues.flatMap(atOnce))),
  randomBursts,
  callsOverlap('channel', ({ stage }, number) => sendAndClose(stage.channel(1), number)),
  ...[3, 9].flatMap((capacity) => afterWaiters(capacity).map((steps) => checkActions(capacity, steps.flatMap(atOnce)))),
]);

/** Lets a receiver wait, then a sender, and closes the channel. Returns the received values. */
async function sendAndClose(channel: Channel<number>, value: number): Promise<unknown> {
  const [first] = await Promise.all([channel.receive(), channel.send(value)]);
  const rest = await Promise.all([channel.send(1), channel.send(value), channel.close(), channel.receive()]);
  return [first, rest[3], await channel.receive()].map((each) => each.kind === 'value' && each.value);
}

/** `send` sends a numbered value. An object sends its `value`. */
type Step = 'send' | 'receive' | 'close' | { value: unknown };

interface Action {
  step: Step;
  /** The number of microtasks that run before the call. */
  moments?: number;
  /** Whether all coroutines run until they wait after the call. Then the correct state of every call is known. */
  pauses: boolean;
}

const alone = (step: Step): Action => ({ step, pauses: true });
const atOnce = (steps: readonly Step[]): Action[] => steps.map((step, i) => ({ step, pauses: i === steps.length - 1 }));
const times = (count: number, step: Step): Step[] => Array.from({ length: count }, () => step);
const sendNothing = { value: undefined };

const scripts: [capacity: number, steps: Step[]][] = [
  [1, ['send', 'receive', 'send', 'receive']],
  [2, [...times(5, 'send'), ...times(5, 'receive')]],
  [3, [...times(4, 'receive'), ...times(4, 'send')]],
  [2, [...times(3, 'send'), 'receive', 'send', ...times(3, 'receive')]],
  [1, [sendNothing, 'receive', 'receive', sendNothing]],
  [2, ['send', 'send', 'close', ...times(4, 'receive')]],
  [1, ['receive', 'receive', 'close', 'receive']],
  [1, [...times(3, 'send'), 'close', 'send', ...times(5, 'receive')]],
  [1, ['send', sendNothing, 'close', 'close', ...times(3, 'receive')]],
  [1, ['close', 'close', 'send', 'receive']],
];

/** Steps that leave a channel empty, partly filled or full, with waiting senders or receivers, open or closed. */
const situations = [
  ...[0, 1, 2, 3, 4].map((count) => times(count, 'send')),
  times(1, 'receive'),
  times(2, 'receive'),
].flatMap((steps): Step[][] => [steps, [...steps, 'close']]);

const threeSteps: Step[][] = (['send', 'receive', 'close'] as const).flatMap((first) =>
  (['send', 'receive', 'close'] as const).flatMap((second) =>
    (['send', 'receive'] as const).map((third) => [first, second, third]),
  ),
);

/** Equal values, and values such as `undefined` that look like missing ones. */
const anyValues = [...unusualValues, 'closed', null, 'a', 'a', 'b', 'a'];

/** Returns this many sends, then receives, then sends, and so on. */
const inTurns = (...counts: number[]): Step[][] => counts.map((count, i) => times(count, i % 2 ? 'receive' : 'send'));

/** Enough calls to make a ring buffer wrap around, or to make an array remove the values that were received. */
const manyValues = inTurns(150, 70, 40, 250, 140);

/** Long queues form after three senders and three receivers have waited: behind no other caller, and behind two. */
const afterWaiters = (capacity: number): Step[][][] => [
  [...inTurns(capacity + 3, capacity + 6, 3), ...manyValues],
  inTurns(capacity + 5, 3, 150, 152 + capacity),
  inTurns(0, 5, 3, 150, 152),
];

const checkActions = (capacity: number, actions: readonly Action[]): Test =>
  shortest(actions, (fewer) => testOf((scenario, stage) => runActions(scenario, stage, capacity, fewer)));

async function runActions(scenario: CoroutineTest, stage: Concurrency, capacity: number, actions: readonly Action[]) {
  const channel = new ChannelUnderTest(scenario, stage, capacity);
  let sends = 0;
  for (const [i, { step, moments, pauses }] of actions.entries()) {
    if (moments) await runMicrotasks(moments);
    if (step === 'receive' || step === 'close') channel.make({ kind: step });
    else channel.make({ kind: 'send', value: step === 'send' ? `value ${++sends}` : step.value });
    if (pauses || i === actions.length - 1) await channel.checkCalls();
  }
}

const anyStep = fc.oneof<{ arbitrary: fc.Arbitrary<Step>; weight: number }[]>(
  { arbitrary: fc.constant('send'), weight: 8 },
  { arbitrary: fc.constant('receive'), weight: 8 },
  { arbitrary: fc.constant(sendNothing), weight: 1 },
  { arbitrary: fc.constant('close'), weight: 1 },
);

const burst = fc.array(fc.record({ step: anyStep, moments: fc.nat({ max: 4 }) }), { minLength: 1, maxLength: 6 });

/** Makes calls in quick succession, so a call can come after a coroutine was woken but before this coroutine continues. */
const randomBursts = manyInterleavings(
  fc.record({ capacity: fc.integer({ min: 1, max: 4 }), bursts: fc.array(burst, { maxLength: 5 }) }),
  ({ capacity, bursts }) => {
    const actions = bursts.flatMap((steps) => steps.map((each, i) => ({ ...each, pauses: i === steps.length - 1 })));
    return ({ scenario, stage }) => runActions(scenario, stage, capacity, actions);
  },
);
