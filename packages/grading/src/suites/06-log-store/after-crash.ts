/** Lets the power fail at each moment of a run, and opens the log with the remaining data each time. */
import { event } from './check.ts';
import { checkSameData, countRestoredSaves, type ExpectedSaves } from './check-restored.ts';
import { type Crash, formatCrash, minimumAfterCrash } from './crashes.ts';
import type { LogStoreScenario } from './scenario.ts';
import type { Session } from './session.ts';
import { durableEvents, type StoreEvent } from './simulated-store.ts';

/**
 * Checks that the crash leaves all successful saves, only complete saves, and no gap. With `continues`, the log must also work
 * after the crash.
 */
export async function checkCrash(
  scenario: LogStoreScenario,
  session: Session,
  crash: Crash,
  continues: boolean,
): Promise<void> {
  scenario.returnTo(session, crash.moment);
  const next = scenario.start(crash.remains, [() => formatCrash(crash)]);
  const restored = await next.open();
  countRestoredSaves(restored, session.states, expectedSavesAt(session.store.tape, crash.moment));
  if (continues) await checkNextRestart(scenario, next);
}

/** Checks that one more save and one more restart work. */
export async function checkNextRestart(scenario: LogStoreScenario, session: Session): Promise<void> {
  const { log } = session.expected;
  const length = Array.isArray(log) ? log.length : 0;
  await session.saveOneByOne({ currentTerm: 99, log: { from: length, items: ['z'] } });
  const next = scenario.start(minimumAfterCrash(session.store), [event('power-fails')]);
  checkSameData(await next.open(), session.expected, 'recovered');
}

/**
 * Lets the power fail after each successful save, and removes everything that is not durable. `isTested` can leave out some
 * of these moments.
 */
export async function checkSettledSaves(
  scenario: LogStoreScenario,
  session: Session,
  isTested: (moment: number) => boolean = () => true,
): Promise<void> {
  const { tape } = session.store;
  for (const [position, { kind }] of tape.entries()) {
    if (kind !== 'done') continue;
    const moment = position + 1;
    if (!isTested(moment)) continue;
    scenario.returnTo(session, moment);
    const next = scenario.start(minimumAfterCrash(session.store, moment), [event('power-fails')]);
    countRestoredSaves(await next.open(), session.states, expectedSavesAt(tape, moment));
  }
}

/** Returns how many saves must exist, and how many can exist, after a crash that follows the first `moment` events. */
export function expectedSavesAt(tape: readonly StoreEvent[], moment: number): ExpectedSaves {
  let least = 0;
  let most = 0;
  const withoutChanges = new Set<number>();
  for (const each of tape.slice(0, moment)) {
    if (each.kind === 'called') {
      most = each.save + 1;
      if (Object.keys(each.changes).length === 0) withoutChanges.add(each.save);
    }
    // A save without changes may succeed at once, because it has no data that could be lost.
    if (each.kind === 'done' && !withoutChanges.has(each.save)) least = Math.max(least, each.save + 1);
  }
  return { least, most, wasSynced: !resolvedEarly(tape, least - 1) };
}

/** Returns whether a write was not durable when `save` resolved. Ignores a later write that can belong to a later save. */
function resolvedEarly(tape: readonly StoreEvent[], save: number): boolean {
  const done = tape.findIndex((each) => each.kind === 'done' && each.save === save);
  const nextCall = tape.findIndex((each) => each.kind === 'called' && each.save > save);
  const end = nextCall < 0 ? tape.length : Math.max(done, nextCall);
  return done >= 0 && tape.slice(durableEvents(tape, done), end).some(({ kind }) => kind === 'operation');
}
