/** Tests that saves that are called while the disk is busy share the next sync. */
import type { Saved } from '@weekend/log-store';
import { check } from '../check.ts';
import { entry, randomSequence, tail, typicalSaves } from '../save-sequences.ts';
import { randomRuns, type ScenarioStep, scenarios } from '../scenario.ts';
import { oldestFirst, type Session } from '../session.ts';
import type { SavePattern } from '../texts/mistakes.en.ts';
import { keepsSuccessfulSaves } from './durable.ts';

export const groupCommit = scenarios(() => [
  alone,
  atOnce(200, everyKindOfChange),
  // A store that limits its groups to 64 kB still passes.
  atOnce(64, (i) => tail(i, entry(1, 'x'.repeat(5_000)))),
  duringSyncOneByOne,
  manyCallers,
  continuousSaves,
  keepsSuccessfulSaves(typicalSaves, oldestFirst),
  keepsRandomSaves,
]);

/**
 * The required number of saves per sync, on average. Two or three syncs are enough for all saves that are called at the same
 * time.
 */
const savesPerSync = 8;

const append = (i: number) => tail(i, entry(1, `command ${i}`));

/** Returns a save with a vote, a whole list and a removed field. Every second save replaces an entry. */
const everyKindOfChange = (i: number) => ({ currentTerm: i, votedFor: 'n1', a: [i], b: undefined, ...append(i >> 1) });

/** Returns a step in which `act` calls many saves. Checks the number of their syncs, and their data. */
const sharesSyncs =
  (calls: SavePattern, act: (session: Session) => void | Promise<void>): ScenarioStep =>
  async (scenario) => {
    const session = await scenario.open(oldestFirst);
    const before = session.store.asked.syncs;
    await act(session);
    await session.finishSaves();
    const [saves, syncs] = [session.saves.length, session.store.asked.syncs - before];
    const most = Math.ceil(saves / savesPerSync);
    check(syncs <= most, 'too-many-syncs', { saves, syncs, most, calls });
    await scenario.restart(session, 'values');
  };

/** A single save must not wait for others. */
const alone: ScenarioStep = async (scenario) => {
  const session = await scenario.open(oldestFirst);
  await session.saveOneByOne(append(0), append(1));
};

const atOnce = (saves: number, changesOf: (i: number) => Saved): ScenarioStep =>
  sharesSyncs('at-once', (session) => {
    for (let i = 0; i < saves; i += 1) session.save(changesOf(i));
  });

/** Saves arrive during a sync. Other code runs between the calls, so they cannot be collected until the caller returns. */
const duringSyncOneByOne = sharesSyncs('during-a-sync', async (session) => {
  for (let i = 0; i < 100; i += 1) {
    session.save(append(i));
    await session.runDisk(i === 0 ? 1 : 0);
  }
});

/** There are 40 callers. Each saves again as soon as its last save has succeeded. */
const manyCallers = sharesSyncs('many-callers', async (session) => {
  const open = new Set<number>();
  let next = 0;
  const callAll = () => {
    for (const save of open) if (session.isDone(save)) open.delete(save);
    while (open.size < 40 && next < 400) {
      open.add(next);
      session.save(append(next));
      next += 1;
    }
  };
  do {
    callAll();
    await session.runDisk(1);
  } while (session.store.steps > 0 || [...open].some((save) => session.isDone(save)));
});

/** There is a new save at each step of the disk. Earlier saves must not wait until there are no new ones. */
const continuousSaves: ScenarioStep = async (scenario) => {
  const session = await scenario.open(oldestFirst);
  for (let i = 0; i < 60; i += 1) {
    session.save(append(i));
    await session.runDisk(1);
  }
  const waiting = session.saves.findIndex(({ kind }) => kind === 'running');
  check(waiting < 0 || waiting >= 20, 'save-postponed', { save: waiting + 1, later: 60 - waiting - 1 });
  await session.finishSaves();
};

/**
 * The disk completes the running batches in random order. A sync makes only the data durable that was written before it
 * started.
 */
const keepsRandomSaves = randomRuns('group commit', 4, (random, pick) =>
  keepsSuccessfulSaves(randomSequence(random), pick),
);
