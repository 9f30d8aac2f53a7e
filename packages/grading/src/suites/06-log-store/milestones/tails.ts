/**
 * Tests many saves, removed fields, and saves that contain only the end of a list and the position where it begins. The store
 * must replace everything from this position on.
 */

import type { LogStore, Saved } from '@weekend/log-store';
import type { Changes } from '@weekend/protocol';
import type { MilestoneTest } from '../../../suite.ts';
import { withArgumentNote } from '../changed-argument.ts';
import { ownTextsAsData, restoresRandomData } from '../random-data.ts';
import { type Entry, entry, sequentialSaves, tail } from '../save-sequences.ts';
import { passes, type ScenarioStep, scenarios } from '../scenario.ts';
import { fewSaves, restoresRestarts, restoresSaves, restoresSteps } from './save-and-restore.ts';

export const tails: MilestoneTest<LogStore> = async (...given) => {
  // A mistake that the first milestone finds shows in many saves too, and must not cost points twice.
  const passesFirst = await passes(fewSaves(), ...given);
  if (passesFirst) return scenarios(() => [...manySaves(), ...lists(), ...unusualData()])(...given);
  // A failed milestone has no notes, so this one gives the note of the first.
  return withArgumentNote(scenarios(lists))(...given);
};

const manySaves = (): ScenarioStep[] => [
  restoresSaves('many', ...Array.from({ length: 11 }, (_, i) => ({ currentTerm: i + 1 }))),
  restoresSaves('many', ...Array.from({ length: 25 }, (_, i) => ({ currentTerm: i, [`field ${i % 7}`]: i }))),
  restoresRestarts(12),
];

const unusualData = (): ScenarioStep[] => [
  restoresSaves('values', { '': 1, a: 2, b: 3, c: 4 }, { '': undefined, a: undefined, b: undefined }),
  restoresRandomData,
  ownTextsAsData,
];

const lists = (): ScenarioStep[] => [
  oneRestart(tail(0, a), tail(1, b), tail(2, c, d)),
  oneRestart(tail(0, a, b, c, d), tail(1, x)),
  oneRestart(tail(0, a, b, c), tail(1, x, y, z, z)),
  oneRestart(tail(0, a, b, c, d), tail(2)),
  oneRestart(tail(0, a, b), tail(0), tail(0, x)),
  oneRestart({ log: [a, b, c, d] }, tail(4, x), { log: [y] }, tail(1, z)),
  oneRestart({ log: [a, b] }, { log: 'a string now' }, { log: [x] }, tail(1, y), { log: [] }),
  oneRestart({ log: [a], other: [1, 2, 3] }, { other: { from: 2, items: [7, 8] } }, tail(1, b)),
  oneRestart({ currentTerm: 2, ...tail(0, a, b) }, { currentTerm: 3, votedFor: 'n1', ...tail(1, x) }),
  restoresSaves('values', { votedFor: 'n1', ...tail(0, a) }, { votedFor: undefined, log: undefined }, tail(0, b)),
  restoresSaves('values', { votedFor: undefined, currentTerm: 1 }, { votedFor: null }),
  oneRestart(tail(0, ...many), tail(700, ...many), { other: { from: 0, items: many }, ...tail(1500, x) }),
  restartAfterEach(tail(0, a, b, c), tail(3, d), tail(1, x), tail(2, y, z), tail(3), tail(3, d)),
  callerChangesList,
];

const [a, b, c, d] = [entry(1, 'a'), entry(1, 'b'), entry(1, 'c'), entry(1, 'd')];
const many = Array.from({ length: 1200 }, (_, i) => entry(1, `${i}`));
const [x, y, z] = [entry(2, 'x'), entry(2, 'y'), entry(2, 'z')];

const oneRestart = (...saves: Changes<Saved>[]): ScenarioStep => restoresSaves('lists', ...saves);

const restartAfterEach = (...saves: Changes<Saved>[]) => restoresSteps('lists', sequentialSaves([{ saves }]));

/** The caller may change its list while the store is still writing. */
const callerChangesList: ScenarioStep = async (scenario) => {
  const session = await scenario.open();
  const items = [entry(1, 'a'), entry(1, 'b')];
  await session.saveAndChange({ log: { from: 0, items } }, () => {
    items.push(entry(1, 'c'));
    (items[0] as Entry).term = 9;
  });
  await session.saveAndChange({ log: { from: 2, items } }, () => items.splice(0));
  await scenario.restart(session, 'copy');
};
