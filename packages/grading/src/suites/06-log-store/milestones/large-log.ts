/** Tests that with 10,000 entries, a save still writes only its changes, and `open` reads each value once or twice. */
import type { Saved } from '@weekend/log-store';
import type { Changes } from '@weekend/protocol';
import { check, event } from '../check.ts';
import { entry, tail } from '../save-sequences.ts';
import { type ScenarioStep, scenarios } from '../scenario.ts';
import type { Session } from '../session.ts';
import { shown } from '../shown.ts';

export const largeLog = scenarios(() => [writesOnlyChanges, manySaves, valuesOfEachSize]);

const writesOnlyChanges: ScenarioStep = async (scenario) => {
  const session = await scenario.open();
  const log = Array.from({ length: 10_000 }, (_, i) => entry(1, `command ${i}`));
  await session.saveOneByOne({ currentTerm: 1, log, other: log.slice(fewer), text: 'x'.repeat(100_000) });
  await checkWriteCost(session, 10_000);
  await checkWriteCost(await scenario.restart(session, 'values'), 10_010);
};

/** The field `other` has fewer entries than the log, by this number. */
const fewer = 9_000;

async function checkWriteCost(session: Session, length: number): Promise<void> {
  const saves: Changes<Saved>[] = [];
  for (let i = length; i < length + 10; i += 1)
    saves.push(
      tail(i, entry(2, `command ${i}`)),
      { currentTerm: i },
      { other: { from: i - fewer, items: [i] } },
      // Replaces the last entry, as after a conflict.
      tail(i, entry(3, `command ${i}`)),
    );
  const before = session.store.asked.written;
  await session.saveOneByOne(...saves);
  const written = session.store.asked.written - before;
  const size = JSON.stringify(saves).length;
  const most = 8 * size + 500 * saves.length;
  check(written <= most, 'writes-too-much', { saves: saves.length, size, length, written, most });
}

/**
 * Makes more than 10,000 saves, for which a key with four digits is too short. Writing all data again from time to time is
 * fine, but not so often that most of the written data is old.
 */
const manySaves: ScenarioStep = async (scenario) => {
  const session = await scenario.open();
  const log = Array.from({ length: 5_000 }, (_, i) => entry(1, `command ${i}`));
  await session.saveOneByOne({ log });
  const before = session.store.asked.written;
  const saves = 10_100;
  await session.saveQuickly(saves, (i) => ({ currentTerm: i }));
  const written = session.store.asked.written - before;
  const size = JSON.stringify({ currentTerm: saves }).length * saves;
  const most = 500 * saves;
  check(written <= most, 'writes-too-much', { saves, size, length: log.length, written, most });
  session.note(event('many-saves', { count: saves, last: shown({ currentTerm: saves - 1 }) }));
  const next = await scenario.restart(session, 'many');
  const cost = { read: next.store.asked.read, size: session.store.contents.size };
  const maxReads = 10 * cost.size + 100;
  check(cost.read <= maxReads, 'reads-too-much', { ...cost, most: maxReads });
};

/** A log store that divides long values into parts must find the end of each value. */
const valuesOfEachSize: ScenarioStep = async (scenario) => {
  const session = await scenario.open();
  for (let size = 256; size <= 4096; size *= 2)
    for (let length = size - 70; length <= size + 2; length += 1)
      await session.saveOneByOne({ currentTerm: length, note: 'x'.repeat(length) });
  await scenario.restart(session, 'values');
};
