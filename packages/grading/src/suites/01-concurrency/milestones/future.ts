/** Tests futures. A future passes one value to any number of readers, before and after the value is known. */

import { allCoroutinesBlocked, type Concurrency, type Future } from '@weekend/concurrency';
import { inOrder, type Settled } from '../../../async-scenario.ts';
import { runStageCode } from '../../../stage-errors.ts';
import { check, event, failure } from '../check.ts';
import {
  type Coroutine,
  type CoroutineTest,
  errorsOf,
  shortest,
  type Test,
  testOf,
  unusualValues,
} from '../coroutine-test.ts';
import { shown, shownError } from '../lists.ts';

export const future = inOrder(() => [
  settlesOnce({ how: 'resolve', value: 'tea' }, 3),
  independentFutures,
  ...[3, 0].flatMap((waiting) => [
    ...['tea', ...unusualValues].map((value) => settlesOnce({ how: 'resolve', value }, waiting)),
    ...errorsOf('the producer').map((value) => settlesOnce({ how: 'reject', value }, waiting)),
  ]),
]);

type Settle = { how: 'resolve' | 'reject'; value: unknown };
type Step = Settle | 'read' | 'pause';

/** Settles a future while `waiting` readers wait, and then tries to settle it again. All readers must get the first result. */
function settlesOnce(first: Settle, waiting: number): Test {
  const reads = (count: number) => Array<Step>(count).fill('read');
  const later = ['coffee', first.value, 'cocoa'].flatMap((value): Step[] => [
    { how: 'reject', value: new Error('no milk') },
    { how: 'resolve', value },
    'pause',
    'read',
  ]);
  const script: Step[] = [...reads(waiting), 'pause', first, ...reads(Math.min(waiting, 1)), ...later];
  return shortest(script, (steps) => testOf((scenario, stage) => runSteps(scenario, stage, steps)));
}

async function runSteps(scenario: CoroutineTest, stage: Concurrency, steps: readonly Step[]): Promise<void> {
  const made = createFuture(scenario, stage);
  const readers: Coroutine<unknown>[] = [];
  let first: Settle | undefined;
  for (const step of [...steps, 'pause' as const]) {
    if (step === 'read') readers.push(read(scenario, made, readers.length + 1));
    else if (step === 'pause') {
      await allCoroutinesBlocked();
      if (!first) readers.forEach(checkWaits);
    } else {
      settle(scenario, made, step, first);
      first ??= step;
    }
  }
  if (first) for (const [index, reader] of readers.entries()) checkResult(reader, index + 1, first);
}

function settle(scenario: CoroutineTest, made: Future<unknown>, step: Settle, first: Settle | undefined): void {
  const result = runStageCode(() => made[step.how](step.value));
  const values = { call: formatCall(step), found: shown(result) };
  const line = scenario.record(event('settle-called', values));
  if (result !== !first)
    throw failure('wrong-settle-return', { ...values, first: first ? formatCall(first) : null }).at(line);
}

const createFuture = (scenario: CoroutineTest, stage: Concurrency): Future<unknown> =>
  scenario.make('future()', ['resolve', 'reject', 'read'], () => stage.future<unknown>());

const formatCall = ({ how, value }: Settle): string => `${how}(${shown(value)})`;

function read(scenario: CoroutineTest, made: Future<unknown>, reader: number): Coroutine<unknown> {
  scenario.record(event('reader-calls', { reader }));
  const onEnd = (status: Settled<unknown>) =>
    status.kind === 'done'
      ? event('reader-gets', { reader, value: shown(status.value) })
      : event('reader-fails', { reader, error: shownError(status.error) });
  return scenario.start('read', () => made.read(), onEnd);
}

function checkWaits(reader: Coroutine<unknown>): void {
  if (!reader.running) throw failure('read-too-early', { found: shown(reader.value()) }).at(reader.end);
}

function checkResult(coroutine: Coroutine<unknown>, reader: number, first: Settle): void {
  const call = formatCall(first);
  check(!coroutine.running, 'reader-waits-forever', { reader, call });
  if (first.how === 'reject') coroutine.failedWith(first.value, 'reject');
  else if (!Object.is(coroutine.value(), first.value))
    throw failure('wrong-read', { call, found: shown(coroutine.value()), expected: shown(first.value) }).at(
      coroutine.end,
    );
}

/** Resolves two futures with different values, and leaves a third one unsettled. */
const independentFutures = testOf(async (scenario, stage) => {
  const values = ['coffee', 'tea', undefined];
  const futures = values.map(() => createFuture(scenario, stage));
  const readers = futures.map((made) => scenario.start('read', () => made.read()));
  const settled = ['coffee', 'tea'].map((value, i) => runStageCode(() => futures[i]?.resolve(value)));
  readers.push(...futures.map((made) => scenario.start('read', () => made.read())));
  await allCoroutinesBlocked();
  const found = readers.map((reader) => (reader.running ? 'waits' : reader.value()));
  const isRight = found.every((each, i) => each === (values[i % 3] ?? 'waits'));
  check(isRight && settled.every((each) => each === true), 'futures-share-state');
});
