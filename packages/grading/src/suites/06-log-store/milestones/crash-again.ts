/** Tests that the data that a restart returned survives the next crash, because a node may already have acted on it. */
import { expectedSavesAt } from '../after-crash.ts';
import { event } from '../check.ts';
import { checkSameData, countRestoredSaves, type ExpectedSaves } from '../check-restored.ts';
import { crashes, formatCrash, minimumAfterCrash, noTornValues, someTornValues } from '../crashes.ts';
import { runSequence, type SaveSequence, shortSequences, typicalSaves } from '../save-sequences.ts';
import { type Cause, type LogStoreScenario, type ScenarioStep, scenarios } from '../scenario.ts';
import { oldestFirst, type Session } from '../session.ts';
import { afterSaves } from '../shortest.ts';
import { contentsAfter, durableEvents, type SimulatedStore, type StoreAfterCrash } from '../simulated-store.ts';
import { runWithFullDisk } from './disk-full.ts';

export const crashAgain = scenarios(() => [
  ...[...shortSequences, typicalSaves, ...tornGroups].map((saves) => afterRun(saves, powerFailsAfterKill)),
  ...[...shortSequences, typicalSaves].map((saves) => afterRun(saves, powerFailsDuringRestart)),
  ...[...shortSequences, ...tornGroups].map((saves) => afterRun(saves, diskFailsDuringRestart)),
]);

/** The disk becomes full during a group of saves. This can leave a torn value after complete ones that are not durable. */
const tornGroups = [120, 200].map((room) => [{ saves: [1, 2, 3, 4, 5].map((currentTerm) => ({ currentTerm })), room }]);

/** The process is killed while the disk is busy, restarts, and then the power fails. */
async function powerFailsAfterKill(attempt: LogStoreScenario, session: Session): Promise<void> {
  for (const { remains, moment } of kills(session.store)) {
    attempt.returnTo(session, moment);
    const expected = expectedSavesAt(session.store.tape, moment);
    await checkRestoredTwice(attempt, session, remains, event('killed'), expected);
  }
}

/** The disk fails while the log is opened. Either `open` fails too, or the data that it returns is durable anyway. */
async function diskFailsDuringRestart(attempt: LogStoreScenario, session: Session): Promise<void> {
  for (const { remains, moment } of kills(session.store)) {
    attempt.returnTo(session, moment);
    const second = attempt.start(remains, [event('killed'), event('disk-fails')], oldestFirst);
    second.store.broken = true;
    const opened = await second.tryToOpen();
    if (opened.kind === 'failed') continue;
    const third = attempt.start(minimumAfterCrash(second.store), [event('power-fails')]);
    checkSameData(await third.open(), opened.value, 'opened');
  }
}

/** Yields the data that a killed process leaves, for each moment at which some of the data is not durable. */
function* kills({ durable, tape }: SimulatedStore): Generator<{ remains: StoreAfterCrash; moment: number }> {
  for (let moment = 1; moment <= tape.length; moment += 1) {
    const covered = durableEvents(tape, moment);
    const unsynced = tape.slice(covered, moment).flatMap((each) => ('operation' in each ? [each.operation] : []));
    if (unsynced.length === 0) continue;
    yield { remains: { durable: contentsAfter(durable, tape.slice(0, covered)), unsynced }, moment };
  }
}

/** The power fails, and fails again while the log is opened. */
async function powerFailsDuringRestart(attempt: LogStoreScenario, session: Session): Promise<void> {
  for (const crash of crashes(session.store, someTornValues)) {
    attempt.returnTo(session, crash.moment);
    const expected = expectedSavesAt(session.store.tape, crash.moment);
    await checkRestoredTwice(attempt, session, { durable: crash.remains }, () => formatCrash(crash), expected);
  }
}

const afterRun = (sequence: SaveSequence, check: typeof powerFailsAfterKill): ScenarioStep =>
  afterSaves(sequence, oldestFirst, check, sequence[0]?.room === undefined ? runSequence : runWithFullDisk);

/** Opens the log, lets the power fail at each moment, and opens it again. */
async function checkRestoredTwice(
  scenario: LogStoreScenario,
  first: Session,
  remains: StoreAfterCrash,
  crashLine: Cause,
  expected: ExpectedSaves,
): Promise<void> {
  const second = scenario.start(remains, [crashLine], oldestFirst);
  const restored = await second.open();
  const count = countRestoredSaves(restored, first.states, expected);
  const opened = second.store.tape.findIndex(({ kind }) => kind === 'opened');
  for (const crash of crashes(second.store, noTornValues)) {
    scenario.returnTo(second, crash.moment);
    const third = scenario.start(crash.remains, [() => formatCrash(crash)]);
    const restoredAgain = await third.open();
    if (crash.moment > opened) checkSameData(restoredAgain, first.states[count] ?? {}, 'opened');
    else countRestoredSaves(restoredAgain, first.states, expected);
  }
}
