/** Tests that saves that are called while the disk is busy share the next sync. */

import type { Saved } from '@weekend/log-store';
import { check } from '../check.ts';
import { entry, randomSequence, tail, typicalSaves } from '../save-sequences.ts';
import { type LogStoreScenario, randomRuns, type ScenarioStep, scenarios } from '../scenario.ts';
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

async function openLog(scenario: LogStoreScenario): Promise<{ session: Session; syncs: () => number }> {
  const session = await scenario.open(oldestFirst);
  const before = session.store.asked.syncs;
  return { session, syncs: () => session.store.asked.syncs - before };
}

function checkSyncCount(saves: number, syncs: number, calls: SavePattern): void {
  const most = Math.ceil(saves / savesPerSync);
  check(syncs <= most, 'too-many-syncs', { saves, syncs, most, calls });
}

/** A single save must not wait for others. */
const alone: ScenarioStep = async (scenario) => {
  const { session } = await openLog(scenario);
  await session.saveOneByOne(append(0), append(1));
};

const atOnce =
  (saves: number, changesOf: (i: number) => Saved): ScenarioStep =>
  async (scenario) => {
    const { session, syncs } = await openLog(scenario);
    for (let i = 0; i < saves; i += 1) session.save(changesOf(i));
    await session.finishSaves();
    checkSyncCount(saves, syncs(), 'at-once');
    await scenario.restart(session, 'values');
  };

/** Saves arrive during a sync. Other code runs between the calls, so they cannot be collected until the caller returns. */
const duringSyncOneByOne: ScenarioStep = async (scenario) => {
  const { session, syncs } = await openLog(scenario);
  session.save(append(0));
  await session.runDisk(1);
  for (let i = 1; i < 100; i += 1) {
    session.save(append(i));
    await session.runDisk(0);
  }
  await session.finishSaves();
  checkSyncCount(100, syncs(), 'during-a-sync');
  await scenario.restart(session, 'values');
};

/** There are 40 callers. Each saves again as soon as its last save has succeeded. */
const manyCallers: ScenarioStep = async (scenario) => {
  const { session, syncs } = await openLog(scenario);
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
  await session.finishSaves();
  checkSyncCount(400, syncs(), 'many-callers');
  await scenario.restart(session, 'values');
};

/** There is a new save at each step of the disk. Earlier saves must not wait until there are no new ones. */
const continuousSaves: ScenarioStep = async (scenario) => {
  const { session } = await openLog(scenario);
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
