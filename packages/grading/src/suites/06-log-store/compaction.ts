/**
 * Tests log stores that compact their data. There are enough saves to cause a compaction, and a crash during it must
 * not lose anything.
 */
import { checkCrash } from './after-crash.ts';
import { type Crash, crashes, noTornValues } from './crashes.ts';
import { entry, tail } from './save-sequences.ts';
import type { ScenarioStep } from './scenario.ts';
import { oldestFirst, type Session } from './session.ts';
import type { SimulatedStore } from './simulated-store.ts';

export const checkCompaction: ScenarioStep = async (scenario) => {
  const session = await scenario.open(oldestFirst);
  await saveOften(session);
  for (const crash of selectCrashes(session.store)) await checkCrash(scenario, session, crash, true);
};

const saves = 270;

async function saveOften(session: Session): Promise<void> {
  let length = 0;
  for (let i = 0; i < saves; i += 1) {
    const from = i % 9 === 8 ? length >> 1 : length;
    await session.saveOneByOne({ currentTerm: i, ...tail(from, entry(i, `command ${i}`)) });
    length = from + 1;
  }
}

/**
 * Selects crashes to test, because testing all of them would take too long: most of those right after a key was removed
 * or overwritten, and a few others.
 */
function selectCrashes(store: SimulatedStore): Crash[] {
  const all = [...crashes(store, noTornValues)];
  const replaces = replacingOperations(store);
  const compacting = all.filter(({ done }) => replaces[done - 1]);
  const others = all.filter(({ done }) => !replaces[done - 1]);
  return [...sample(compacting, 150), ...sample(others, 12)];
}

/** Returns for each operation whether its key existed before. */
function replacingOperations({ durable, tape }: SimulatedStore): boolean[] {
  const keys = new Set(durable.keys());
  return tape.flatMap((each) => {
    if (each.kind !== 'operation') return [];
    const existed = keys.has(each.operation.key);
    keys.add(each.operation.key);
    return [existed];
  });
}

/** Returns at most `most` items, evenly distributed. */
function sample<T>(all: readonly T[], most: number): T[] {
  const every = Math.ceil(all.length / most);
  return all.filter((_, at) => at % every === 0);
}
