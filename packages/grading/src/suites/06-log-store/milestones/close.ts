/** Tests that `close` waits for all earlier saves, and that later ones are rejected. */
import type { Saved } from '@weekend/log-store';
import { CheckFailed } from '../../../check.ts';
import { checkInstruction } from '../../../step-notes.ts';
import { check, event } from '../check.ts';
import { checkSameData } from '../check-restored.ts';
import { minimumAfterCrash } from '../crashes.ts';
import { randomSequence } from '../save-sequences.ts';
import { randomRuns, type ScenarioStep, scenarios } from '../scenario.ts';
import { oldestFirst, type Session } from '../session.ts';
import { shortestOf } from '../shortest.ts';

export const close = scenarios(() => [
  closesAfter(0, [{ currentTerm: 1 }]),
  closesAfter(0, [{}]),
  closesAfter(0),
  closesAfter(1),
  closesAfter(5),
  otherLogStaysOpen,
  closesAtRandomMoments,
  closesAfterFailedSave,
]);

const append = (i: number) => ({ log: { from: i, items: ['abcde'[i]] } });

/** Calls `close` while saves are running. Later saves are rejected, both before and after `close` has settled. */
const closesAfter =
  (saves: number, lateSaves: Saved[] = [{ currentTerm: 1 }, {}]): ScenarioStep =>
  async (scenario) => {
    const session = await scenario.open(oldestFirst);
    for (let i = 0; i < saves; i += 1) session.save(append(i));
    const { expected } = session;
    await session.runDisk(1);
    for (const changes of lateSaves) {
      const closed = session.close();
      session.save(changes);
      await session.runDisk();
      check(closed(), 'close-hangs');
      check(saves === 0 || session.isDone(0), 'save-dropped-by-close');
      const save = session.saves.length;
      check(session.saves.at(-1)?.kind === 'failed', 'saved-after-close', { save });
      session.save({ currentTerm: 2 });
      await session.runDisk();
      check(session.saves.at(-1)?.kind === 'failed', 'saved-after-close', { save: save + 1 });
    }
    await scenario.restart(session, 'closed', expected);
  };

/** Two logs are open on two stores. Closing one of them has no effect on the other. */
const otherLogStaysOpen: ScenarioStep = async (scenario) => {
  const first = await scenario.open();
  await first.saveOneByOne(append(0));
  const second = await scenario.open();
  const closed = second.close();
  await second.runDisk();
  check(closed(), 'close-hangs');
  first.save(append(1));
  await first.runDisk();
  check(first.isDone(1), 'other-log-closed');
};

/** Calls `close` twice while random saves are running. Each call must wait for all of them, and the data must be durable. */
const closesAtRandomMoments = randomRuns('close', 2, (random, pick) =>
  shortestOf(randomSequence(random), pick, async (scenario, session, sequence) => {
    for (const { saves } of sequence) {
      for (const changes of saves) session.save(changes);
      if (random.happens(0.7)) await session.runDisk(random.below(3));
    }
    const calls = [session.close()];
    await session.runDisk(random.below(2));
    calls.push(session.close());
    await checkWaiting(session, calls);
    const next = scenario.start(minimumAfterCrash(session.store), [event('power-fails')]);
    checkSameData(await next.open(), session.expected, 'closed');
  }),
);

/** Gives only a note, because the milestone `disk-full` has the points for failed saves. */
const closesAfterFailedSave: ScenarioStep = async (scenario) => {
  const session = await scenario.open(oldestFirst);
  session.store.broken = true;
  session.save({ currentTerm: 1 });
  await session.runDisk();
  const closed = session.close();
  await session.runDisk();
  checkInstruction('close-after-failure', resolves(closed), true);
};

function resolves(closed: () => boolean): boolean {
  try {
    return closed();
  } catch (error) {
    if (error instanceof CheckFailed) return false;
    throw error;
  }
}

async function checkWaiting(session: Session, calls: readonly (() => boolean)[]): Promise<void> {
  await session.runDisk(0);
  do {
    const running = session.saves.findIndex(({ kind }) => kind === 'running');
    const isClosed = calls.some((closed) => closed());
    check(running < 0 || !isClosed, 'closed-too-early', { save: running + 1 });
    await session.runDisk(1);
  } while (session.store.steps > 0);
  await session.finishSaves();
  for (const closed of calls) check(closed(), 'close-hangs');
}
