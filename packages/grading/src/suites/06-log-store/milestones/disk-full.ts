/** Tests that a save fails if the disk is full, and that the data of successful saves stays. */
import type { Saved } from '@weekend/log-store';
import { type Changes, isTail } from '@weekend/protocol';
import { checkNextRestart } from '../after-crash.ts';
import { check, event, failure } from '../check.ts';
import { checkSameData, isSameData } from '../check-restored.ts';
import { minimumAfterCrash } from '../crashes.ts';
import { entry, type SaveSequence, tail } from '../save-sequences.ts';
import { type LogStoreScenario, randomRuns, type ScenarioStep, scenarios } from '../scenario.ts';
import { after, oldestFirst, type Session } from '../session.ts';
import { shortestOf } from '../shortest.ts';
import { shown } from '../shown.ts';
import type { Contents } from '../simulated-store.ts';

export const diskFull = scenarios(() => [
  ...freeSpaces.map((room) => staysSafe(savesWith(room), false)),
  ...freeSpaces.map((room) => staysSafe(savesWith(room), true)),
  randomlyFull,
  ...[0, 1, 2, 3].map(failsDuringClose),
]);

/** The tested amounts of free space, in characters. With most of them, the disk becomes full in the middle of an operation. */
const freeSpaces = [0, 1, 7, 15, 16, 20, 24, 30, 40, 55, 70, 85, 100, 120, 150, 190, 240, 300];

const savesWith = (room: number): SaveSequence => [
  { saves: [{ currentTerm: 1, votedFor: 'n1' }] },
  { saves: [tail(0, entry(1, 'a'), entry(1, 'b'))] },
  { saves: [], room },
  { saves: [tail(2, entry(1, 'c'))], steps: 1 },
  {
    saves: [
      { currentTerm: 2, votedFor: null },
      { currentTerm: 3, ...tail(1, entry(3, 'x')) },
    ],
  },
  { saves: [{ votedFor: 'n2' }] },
  { saves: [], room: Number.POSITIVE_INFINITY },
  { saves: [{ currentTerm: 4 }, { votedFor: 'n3' }] },
];

/** With `recovers`, the disk has free space again as soon as one batch has failed. */
const staysSafe = (sequence: SaveSequence, recovers: boolean): ScenarioStep =>
  shortestOf(sequence, oldestFirst, async (attempt, session, saves) => {
    session.store.recovers = recovers;
    await runWithFullDisk(session, saves);
    const closed = session.close();
    await session.runDisk();
    check(closed(), 'close-hangs');

    await checkRestart(attempt, session, session.store.contents, 'restart');
    attempt.returnTo(session);
    await checkRestart(attempt, session, minimumAfterCrash(session.store), 'power-fails');
  });

/** The disk becomes full during random saves, and has free space again later. */
const randomlyFull = randomRuns('disk full', 3, (random) => {
  let length = 0;
  // Each save appends to the log, so it depends on all earlier ones.
  const append = (): Changes<Saved> => ({ [`field ${length}`]: length, ...tail(length++, entry(1, 'x')) });
  const appends = (most: number) => Array.from({ length: random.between(1, most) }, append);
  const sequence: SaveSequence = [
    { saves: appends(3) },
    { saves: [], room: random.between(0, 500) },
    { saves: random.happens(0.5) ? appends(5) : [{ currentTerm: 2 }, { currentTerm: 3 }, { votedFor: 'n3' }] },
    { saves: [], room: Number.POSITIVE_INFINITY },
    { saves: [{ currentTerm: 4 }] },
    { saves: appends(2) },
  ];
  return staysSafe(sequence, random.happens(0.5));
});

/** After `steps` steps, every batch fails, even one that only syncs. `close` is already waiting then. */
const failsDuringClose =
  (steps: number): ScenarioStep =>
  async (scenario) => {
    const session = await scenario.open(oldestFirst);
    session.save({ currentTerm: 1 });
    await session.runDisk(0);
    session.save({ votedFor: 'n1' });
    const closed = session.close();
    await session.runDisk(steps);
    session.store.broken = true;
    await checkAllSettled(session);
    check(closed(), 'close-hangs');
    await checkRestart(scenario, session, minimumAfterCrash(session.store), 'power-fails');
  };

export async function runWithFullDisk(session: Session, sequence: SaveSequence): Promise<void> {
  let isFull = false;
  for (const { saves, steps, room } of sequence) {
    if (room === Number.POSITIVE_INFINITY && session.store.room === 0) session.note(event('space-again'));
    if (room !== undefined) session.store.room = room;
    isFull ||= room !== undefined;
    for (const changes of saves) session.save(changes);
    if (steps !== undefined) await session.runDisk(steps);
    else await (isFull ? checkAllSettled(session) : session.finishSaves());
  }
  await checkAllSettled(session);
}

const hasFailed = ({ store }: Session): boolean => store.tape.some(({ kind }) => kind === 'failed');

async function checkAllSettled(session: Session): Promise<void> {
  await session.runDisk();
  const hanging = session.saves.findIndex(({ kind }) => kind === 'running');
  check(hanging < 0, 'save-hangs', { save: hanging + 1, hasFailed: hasFailed(session) });
}

async function checkRestart(
  scenario: LogStoreScenario,
  session: Session,
  contents: Contents,
  cause: 'restart' | 'power-fails',
): Promise<void> {
  const next = scenario.start(contents, [event(cause)]);
  const restored = await next.open();
  const possible = possibleData(session);
  if (!possible.some((each) => isSameData(each, restored))) {
    if (!hasFailed(session)) checkSameData(restored, session.expected, 'values');
    throw failure('wrong-data-after-full-disk', { restored: shown(restored), expected: shown(possible[0]) });
  }
  await checkNextRestart(scenario, next);
}

/**
 * Returns all data that a store may correctly contain after these saves: the changes of all successful saves, first
 * alone and then with every combination of the failed ones.
 */
function possibleData({ saves, store, states }: Session): Saved[] {
  let possible: Saved[] = [states[0] ?? {}];
  for (const each of store.tape) {
    if (each.kind !== 'called') continue;
    const withSave = possible.flatMap((saved) => (canApply(saved, each.changes) ? [after(saved, each.changes)] : []));
    possible = saves[each.save]?.kind === 'done' ? withSave : [...possible, ...withSave];
  }
  return possible;
}

/**
 * Returns whether the changes can be applied to the saved data. A change that contains only the end of a list needs the start
 * of this list.
 */
function canApply(saved: Saved, changes: Changes<Saved>): boolean {
  return Object.entries(changes).every(([field, change]) => {
    const list = saved[field] ?? [];
    return !isTail(change) || (Array.isArray(list) && change.from <= list.length);
  });
}
