/** Tests that no update is lost: if two functions read the same value, the second write removes the effect of the first. */
import type { Cell, Concurrency } from '@weekend/concurrency';
import { inOrder } from '../../../async-scenario.ts';
import { check, event, failure } from '../check.ts';
import { type CoroutineTest, describeEnd, errorsOf, type Line, shortest, type Test } from '../coroutine-test.ts';
import { FairLock } from '../fair-lock.ts';
import { inVirtualTime, type Timed } from '../in-virtual-time.ts';
import { everyInterleaving } from '../interleavings.ts';
import { shownError } from '../lists.ts';

export const lostUpdate = inOrder(() => [
  ...ways.flatMap((way) => [oneCall(way), shortest(Array(10).fill(way), ({ length }) => callsAtOnce(way, length))]),
  ...ways.flatMap((way) => [
    ...(['write', 'read'] as const).flatMap((access) => errorsOf(access).map((error) => cellFails(way, access, error))),
    othersWriteBetween(way),
  ]),
  shortest([1, 2], ({ length }) => withOtherWriter(length)),
]);

const ways = ['incrementUnsafely', 'incrementSafely'] as const;
type Way = (typeof ways)[number];
type Access = 'read' | 'write';

/** The number in a cell, with its lock. Records each access. */
class SharedNumber {
  readonly lock = new FairLock();
  value = 0;
  /** The number of writes that have begun but not ended. */
  writing = 0;
  /** The first write that was based on an outdated value. */
  staleWrite: Line | undefined;
  readonly #scenario: CoroutineTest;

  constructor(scenario: CoroutineTest) {
    this.#scenario = scenario;
  }

  /** Returns a cell for the caller `who`, which adds `amount`. Each access first waits for `delay`. */
  cellOf(who: string, delay: (access: Access) => Promise<void>, amount = 1): Cell {
    return {
      read: async () => {
        await delay('read');
        this.#scenario.record(event('cell-read', { who, value: `${this.value}` }));
        return this.value;
      },
      write: async (value) => {
        this.writing += 1;
        await delay('write').finally(() => (this.writing -= 1));
        const line = this.#scenario.record(event('cell-written', { who, value: `${value}` }));
        if (value !== this.value + amount) this.staleWrite ??= line;
        this.value = value;
      },
    };
  }

  increment(stage: Concurrency, way: Way, cell: Cell): Promise<void> {
    return way === 'incrementSafely' ? stage.incrementSafely(cell, this.lock) : stage.incrementUnsafely(cell);
  }
}

/** Runs one call alone, and checks the cell and the lock. `failing` is the planned failure of the cell, if there is one. */
async function runCall(timed: Timed, way: Way, shared: SharedNumber, cell: Cell, failing?: [unknown, Access]) {
  const { scenario, stage } = timed;
  const before = shared.value;
  let isWriting = false;
  let valueAtEnd = before;
  scenario.record(event('increment-called', { way, value: before }));
  const call = scenario.start(
    way,
    () => shared.increment(stage, way, cell),
    (status) => {
      isWriting = shared.writing > 0;
      valueAtEnd = shared.value;
      return describeEnd(way, status);
    },
  );
  await timed.finish();
  if (isWriting && call.status.kind === 'done') throw failure('finished-before-write', { way }).at(call.end);
  if (valueAtEnd === before && shared.value !== before && call.status.kind === 'done')
    throw failure('finished-before-increment', { way }).at(call.end);
  if (failing) call.failedWith(failing[0], `cell.${failing[1]}`);
  else call.value();
  if (!failing && shared.value !== before + 1)
    throw failure('not-incremented', { way, before, found: `${shared.value}` }).at(shared.staleWrite ?? call.end);
  if (shared.lock.held) throw failure('lock-kept', { way, failed: failing?.[1] ?? null }).at(call.end);
}

const yourCode = event('your-code');

const oneCall = (way: Way): Test =>
  inVirtualTime((timed) => {
    const shared = new SharedNumber(timed.scenario);
    const cell = shared.cellOf(yourCode, () => timed.world.wait(1));
    return runCall(timed, way, shared, cell);
  });

const callsAtOnce = (way: Way, calls: number): Test =>
  inVirtualTime(async ({ scenario, stage, world, finish }) => {
    const shared = new SharedNumber(scenario);
    const cell = shared.cellOf(event('one-call'), () => world.wait(1));
    scenario.record(event('increments-called', { way, calls }));
    const all = Array.from({ length: calls }, () => scenario.start(way, () => shared.increment(stage, way, cell)));
    await finish();
    for (const each of all) each.value();
    const values = { calls, found: `${shared.value}` };
    if (way === 'incrementUnsafely') check(shared.value === 1, 'no-update-lost', values);
    else if (shared.value !== calls) throw failure('increment-lost', values).at(shared.staleWrite ?? {});
    check(!shared.lock.held, 'lock-kept', { way, failed: null });
  });

/** If reading or writing the cell fails, the caller receives the error, and the next call can get the lock. */
const cellFails = (way: Way, access: Access, error: unknown): Test =>
  inVirtualTime(async (timed) => {
    const shared = new SharedNumber(timed.scenario);
    shared.value = 5;
    let hasFailed = false;
    const cell = shared.cellOf(yourCode, async (current) => {
      const fails = current === access && !hasFailed;
      hasFailed ||= fails;
      await timed.world.wait(1);
      if (!fails) return;
      timed.scenario.record(event('call-fails', { name: `cell.${access}`, error: shownError(error) }));
      throw error;
    });
    await runCall(timed, way, shared, cell, [error, access]);
    check(shared.value === 5, 'written-after-error', { way, access, found: `${shared.value}` });
    await runCall(timed, way, shared, cell);
  });

/** The function must read the cell each time, because other functions can change it between two calls. */
const othersWriteBetween = (way: Way): Test =>
  inVirtualTime(async (timed) => {
    const shared = new SharedNumber(timed.scenario);
    const cell = shared.cellOf(yourCode, () => Promise.resolve());
    shared.value = -7;
    for (let call = 0; call < 3; call += 1) {
      await runCall(timed, way, shared, cell);
      shared.value += 100;
      timed.scenario.record(event('cell-written', { who: event('other-function'), value: shared.value }));
    }
  });

/** Another function uses the same cell with the same lock, and adds 100. */
const withOtherWriter = (calls: number): Test =>
  everyInterleaving(async ({ scenario, stage, pass, finish }) => {
    const shared = new SharedNumber(scenario);
    const all = Array.from({ length: calls }, () =>
      scenario.start('incrementSafely', async () => {
        await pass();
        await stage.incrementSafely(shared.cellOf(yourCode, pass), shared.lock);
      }),
    );
    const other = scenario.start('lock.run', async () => {
      const cell = shared.cellOf(event('other-function'), pass, 100);
      await pass();
      await shared.lock.run(async () => cell.write((await cell.read()) + 100));
    });
    await finish();
    for (const each of [...all, other]) each.value();
    const values = { calls, found: `${shared.value}`, expected: calls + 100 };
    if (shared.value !== values.expected) throw failure('update-lost', values).at(shared.staleWrite ?? {});
  });
