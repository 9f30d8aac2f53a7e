/** Tests that the log store reports damage to durable data. A log with a gap is worse than no log. */
import type { Saved } from '@weekend/log-store';
import { expectedSavesAt } from '../after-crash.ts';
import { check, event, failure } from '../check.ts';
import { isSameData } from '../check-restored.ts';
import { type Crash, crashes, formatCrash, someTornValues } from '../crashes.ts';
import { entry, largeSaves, runSequence, type SaveSequence, tail } from '../save-sequences.ts';
import { type LogStoreScenario, type ScenarioStep, scenarios } from '../scenario.ts';
import { isOwnError, type Session } from '../session.ts';
import { afterSaves } from '../shortest.ts';
import { shown } from '../shown.ts';
import type { Contents } from '../simulated-store.ts';

export const damagedMiddle = scenarios(() => [
  eachValueDamaged(voterSaves),
  // No later save replaces the large value, so damage anywhere in it changes the result.
  eachValueDamaged([...largeSaves.slice(0, 2), { saves: [{ currentTerm: 2 }] }]),
  eachValueDamaged(separateFields),
  firstValuesMissing,
  readingFails,
  damagedAfterRestart,
  damagedBesidesTorn,
]);

const voterSaves: SaveSequence = [
  { saves: [{ currentTerm: 1, votedFor: 'n1' }] },
  { saves: [tail(0, entry(1, 'alpha'), entry(1, 'beta'))] },
  { saves: [tail(2, entry(1, 'gamma'))] },
  { saves: [{ currentTerm: 12, votedFor: null }] },
  { saves: [tail(1, entry(12, 'delta'), entry(12, 'epsilon'))] },
  { saves: [tail(3, entry(12, 'zeta'))] },
  { saves: [{ currentTerm: 13 }] },
  { saves: [tail(4, entry(13, 'eta'))] },
];

/** Each save has its own field, so every missing value makes a difference. */
const separateFields: SaveSequence = [
  { saves: [{ voter: 'ünï 漢字 é' }] },
  { saves: [{ currentTerm: 7 }] },
  { saves: [{ votedFor: 'ü' }, { a: 1 }, { b: 2 }] },
  { saves: [tail(0, entry(7, 'größer'))] },
  { saves: [{ peers: ['n1', 'n2'] }] },
];

const eachValueDamaged = (sequence: SaveSequence): ScenarioStep => afterSaves(sequence, undefined, damageOldValues);

/** Data that an earlier process has written is durable too, so damage to it must be reported. */
const damagedAfterRestart: ScenarioStep = async (scenario) => {
  const first = await scenario.open();
  await runSequence(first, voterSaves.slice(0, 4));
  const session = scenario.start(first.store.contents, [event('restart')]);
  await session.open();
  await runSequence(session, voterSaves.slice(4, 6));
  await damageOldValues(scenario, session);
};

async function damageOldValues(scenario: LogStoreScenario, session: Session): Promise<void> {
  const { contents } = session.store;
  for (const [key, value] of contents) {
    if (!isOlderThanLastSave(session, key)) continue;
    for (const { line, damaged } of damages(key, value)) {
      const remains = withValue(contents, key, damaged);
      scenario.returnTo(session);
      await checkRefusal(scenario.start(remains, [line]), key, [session.expected]);
    }
  }
}

/** The oldest values are missing, and everything after them is complete. */
const firstValuesMissing = afterSaves(separateFields, undefined, async (scenario, session) => {
  const remains = new Map(session.store.contents);
  const lines: string[] = [];
  for (const key of session.store.contents.keys()) {
    // A single value that remains could also be a torn write.
    if (!isOlderThanLastSave(session, key) || remains.size <= 2) continue;
    remains.delete(key);
    lines.push(event('key-removed', { key }));
    scenario.returnTo(session);
    await checkRefusal(scenario.start(new Map(remains), lines), key, [session.expected]);
  }
});

/** If the disk cannot read a value, `open` must not continue without it. */
const readingFails = afterSaves(separateFields, undefined, async (scenario, session) => {
  for (let readable = 0; readable < session.store.contents.size; readable += 1) {
    scenario.returnTo(session);
    const next = scenario.start(session.store.contents, [
      event('restart'),
      event('reading-fails', { count: readable + 1 }),
    ]);
    next.store.readable = readable;
    const opened = await next.tryToOpen();
    if (opened.kind === 'failed' || isSameData(session.expected, opened.value)) continue;
    throw failure('read-error-ignored', { restored: shown(opened.value) });
  }
});

/**
 * Returns whether this key was written before the last save. The test damages only such keys, because damage in the
 * last save can look like a torn write.
 */
function isOlderThanLastSave({ store: { tape } }: Session, key: string): boolean {
  const written = tape.findLastIndex((each) => each.kind === 'operation' && each.operation.key === key);
  return written < 0 || tape.slice(written).some(({ kind }) => kind === 'called');
}

/**
 * Checks that `open` fails and changes nothing except the key `torn`. A log store with copies may return one of the `allowed`
 * results instead.
 */
async function checkRefusal(
  session: Session,
  damaged: string,
  allowed: readonly Saved[],
  torn?: string,
): Promise<void> {
  const opened = await session.tryToOpen();
  if (opened.kind === 'done') {
    if (allowed.some((saved) => isSameData(saved, opened.value))) return;
    throw failure('damage-accepted', { key: damaged, isMissing: !session.store.durable.has(damaged) });
  }
  const { error } = opened;
  check(error instanceof Error, 'unclear-error', { error: String(error) });
  check(isOwnError(error), 'invalid-value-used', { error: String(error) });
  check(isSentence(error.message), 'unclear-error', { error: error.message });
  const { durable, contents } = session.store;
  const isUnchanged = (key: string): boolean => key === torn || contents.get(key) === durable.get(key);
  check([...durable.keys(), ...contents.keys()].every(isUnchanged), 'damaged-store-changed');
}

/**
 * Returns whether a message is a sentence: at least three words, or a few characters of a script without spaces, such
 * as Japanese.
 */
const isSentence = (message: string): boolean =>
  message.trim().split(/\s+/).length >= 3 || /\P{ASCII}{6}/u.test(message);

/** The last write is torn, and an older value is missing or looks torn too. */
const damagedBesidesTorn = afterSaves(voterSaves, undefined, async (scenario, session) => {
  const crash = [...crashes(session.store, someTornValues)].findLast(({ torn }) => torn);
  if (!crash) return;
  for (const [key, value] of crash.remains) {
    if (!isOlderThanLastSave(session, key)) continue;
    for (const { line, damaged } of damages(key, value).slice(0, 3)) {
      scenario.returnTo(session);
      const next = scenario.start(withValue(crash.remains, key, damaged), [formatCrash(crash), line]);
      await checkRefusal(next, key, statesAfter(session, crash), crash.torn?.key);
    }
  }
});

function withValue(contents: Contents, key: string, value: string | undefined): Contents {
  const changed = new Map(contents);
  if (value === undefined) changed.delete(key);
  else changed.set(key, value);
  return changed;
}

/** Returns the data that can exist after this crash if nothing else is damaged. */
function statesAfter({ states, store }: Session, { moment }: Crash): readonly Saved[] {
  const { least, most } = expectedSavesAt(store.tape, moment);
  return states.slice(least, most + 1);
}

/** The maximum number of positions in a value at which the test changes a character, one at a time. */
const mostPlaces = 400;

interface Damage {
  /** The trace's line about the damage. */
  line: string;
  /** The damaged value. Undefined if the damage removes the whole key. */
  damaged: string | undefined;
}

function damages(key: string, value: string): Damage[] {
  const length = value.length >> 1;
  const start = value.slice(0, length);
  const found: Damage[] = [
    { line: event('key-removed', { key }), damaged: undefined },
    { line: event('value-cut-off', { key, length }), damaged: start },
    { line: event('value-zeroed', { key }), damaged: start.padEnd(value.length, '\0') },
    { line: event('value-emptied', { key }), damaged: '' },
  ];
  const distance = Math.ceil(value.length / mostPlaces);
  for (let at = 0; at < value.length; at += distance) {
    const before = value[at] as string;
    const after = similar(before);
    if (after && (at % 3 === 0 || before > '\x7f'))
      found.push({
        line: event('character-changed', { key, place: at + 1, before, after }),
        damaged: value.slice(0, at) + after + value.slice(at + 1),
      });
    const next = value[at + 1] ?? '';
    if (/^[a-z]{2}$/.test(before + next) && at % 3 === 1 && before !== next)
      found.push({
        line: event('characters-swapped', { key, place: at + 1, next: at + 2 }),
        damaged: value.slice(0, at) + next + before + value.slice(at + 2),
      });
  }
  return found;
}

/** Returns another character of the same kind, so that JSON stays valid. */
function similar(character: string): string | undefined {
  if (/[1-9]/.test(character)) return character === '1' ? '2' : '1';
  if (/[a-z]/.test(character)) return character === 'e' ? 'a' : 'e';
  // Has the same last byte, so a checksum of single bytes must include the others too.
  if (/[^\0-\x7f\ud800-\udfff]/.test(character)) return String.fromCharCode(character.charCodeAt(0) ^ 0x100);
  return undefined;
}
