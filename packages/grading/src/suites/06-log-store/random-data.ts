/** Tests random fields with random values: names that objects have by default, empty values, and lists that the caller changes. */
import type { Saved } from '@weekend/log-store';
import { type Changes, copyPlainData, isTail } from '@weekend/protocol';
import type { Random } from '@weekend/simulator';
import { type SaveSequence, sequentialSaves } from './save-sequences.ts';
import { type LogStoreScenario, randomRuns, type ScenarioStep } from './scenario.ts';
import type { Session } from './session.ts';
import { shortestOf } from './shortest.ts';

export const restoresRandomData = randomRuns('data', 2, (random) =>
  shortestOf(randomData(random), undefined, restoresAll),
);

/** Runs the saves, and restarts the log after every second step. */
async function restoresAll(scenario: LogStoreScenario, first: Session, sequence: SaveSequence): Promise<void> {
  let session = first;
  const objects = new Map<string, object>();
  for (const [step, { saves }] of sequence.entries()) {
    for (const changes of saves) session.save(reuseObjects(objects, changes));
    await session.finishSaves();
    if (step % 2 === 1 || step === sequence.length - 1) session = await scenario.restart(session, 'values');
  }
}

/** The caller has one list for each field. It changes this list and saves it again. */
function reuseObjects(objects: Map<string, object>, changes: Changes<Saved>): Changes<Saved> {
  const reused = Object.entries(changes).map(([field, change]) => {
    if (!Array.isArray(change)) return [field, change];
    const list = (objects.get(field) ?? []) as unknown[];
    objects.set(field, list);
    list.splice(0, list.length, ...copyPlainData(change));
    return [field, list];
  });
  return Object.fromEntries(reused);
}

const fields = ['currentTerm', 'votedFor', 'log', 'constructor', 'toString', 'length', '1', 'a:b/c-d'];
const texts = ['', '0', 'null', 'undefined', '__proto__', ' a ', '\0', '\n', '","', '漢', 'n1'];

function randomData(random: Random): SaveSequence {
  /** The length of each saved list, and null for other values. */
  const lengths = new Map<string, number | null>();
  const few = Array.from({ length: 3 }, () => random.pick(fields));

  const drawChange = (field: string): unknown => {
    // Only a list or a missing field can be extended.
    const length = lengths.has(field) ? lengths.get(field) : 0;
    lengths.delete(field);
    if (random.happens(0.15)) return undefined;
    if (typeof length === 'number' && random.happens(0.6)) {
      const items = Array.from({ length: random.below(3) }, () => randomValue(random, 2));
      const from = random.between(0, length);
      lengths.set(field, from + items.length);
      return { from, items };
    }
    const value = random.happens(0.4) ? [randomValue(random, 1)] : randomValue(random, 3);
    lengths.set(field, Array.isArray(value) ? value.length : null);
    return isTail(value) ? null : value;
  };
  const drawSave = (): Changes<Saved> => {
    const chosen = new Set(Array.from({ length: random.between(1, 2) }, () => random.pick(few)));
    return Object.fromEntries(Array.from(chosen, (field) => [field, drawChange(field)]));
  };
  return Array.from({ length: random.between(2, 5) }, () => ({
    saves: Array.from({ length: random.between(1, 3) }, drawSave),
  }));
}

function randomValue(random: Random, depth: number): unknown {
  const kind = random.below(depth > 0 ? 7 : 4);
  if (kind === 0) return random.pick([null, true, false]);
  if (kind === 1) return random.pick([0, 1, -1, 0.5, 1e21]);
  if (kind <= 3) return random.pick(texts);
  const length = random.below(3);
  const inner = () => randomValue(random, depth - 1);
  if (kind === 4) return Array.from({ length }, inner);
  const names = [...fields, 'from', 'items', '__proto__'];
  return Object.fromEntries(Array.from({ length }, () => [random.pick(names), inner()]));
}

/**
 * Saves the texts that the log store itself writes, as names and as values. If it marks a removed field with a special text,
 * for example, this text is also a valid value.
 */
export const ownTextsAsData: ScenarioStep = async (scenario, randomOptions) => {
  const first = await scenario.open();
  await first.saveOneByOne({ a: 1, b: [1, 2], c: null }, { a: undefined, b: { from: 1, items: [] } }, { c: [] }, {});
  const own = [...textsIn(first.store.contents.values())].slice(0, 40);
  const saves = [
    ...own.map((text) => ({ [text]: 'a name', value: text, list: [text] })),
    Object.fromEntries(own.map((text, i) => [`value ${i}`, text])),
    Object.fromEntries(own.map((text, i) => [`object ${i}`, { [text]: true }])),
  ];
  scenario.replaceWith(scenario.another());
  await shortestOf(sequentialSaves([{ saves }]), undefined, restoresAll)(scenario, randomOptions);
};

/** Yields every JSON string in the values, without its quotes. */
function textsIn(values: Iterable<string>): Set<string> {
  const found = Array.from(values, (value) => value.match(/"(?:[^"\\\n]|\\.)*"/g) ?? []).flat();
  return new Set(found.flatMap((text) => parsed(text)));
}

function parsed(text: string): string[] {
  try {
    return [JSON.parse(text)];
  } catch {
    return [];
  }
}
