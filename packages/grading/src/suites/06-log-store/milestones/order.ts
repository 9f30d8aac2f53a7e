/**
 * Tests that saves take effect in the order of their calls, even if the caller does not wait and the store reorders batches.
 */
import {
  concurrentSaves,
  entry,
  overwritingSaves,
  randomSequence,
  type SaveSequence,
  tail,
} from '../save-sequences.ts';
import { randomRuns, type ScenarioStep, scenarios } from '../scenario.ts';
import { newestFirst, oldestFirst, type Pick } from '../session.ts';
import { afterSaves } from '../shortest.ts';

export const order = scenarios(() => [
  ...[atOnce, overlapping, twoAtOnce, backAndForth, overwritingSaves, concurrentSaves].flatMap((sequence) => [
    keepsOrder(sequence, oldestFirst),
    keepsOrder(sequence, newestFirst),
  ]),
  randomRuns('order', 2, (random, pick) => keepsOrder(randomSequence(random), pick)),
]);

const appends = Array.from({ length: 12 }, (_, i) => ({ currentTerm: i, ...tail(i, entry(i, `command ${i}`)) }));

const atOnce: SaveSequence = [{ saves: appends }];

/** Each save is called while the previous one is being written. */
const overlapping: SaveSequence = appends.map((changes) => ({ saves: [changes], steps: 1 }));

const twoAtOnce: SaveSequence = [0, 2, 4, 6, 8, 10].map((first) => ({
  saves: appends.slice(first, first + 2),
  steps: 1,
}));

const backAndForth: SaveSequence = [{ saves: ['n1', 'n2', 'n1', 'n2', 'n1'].map((votedFor) => ({ votedFor })) }];

const keepsOrder = (sequence: SaveSequence, pick: Pick): ScenarioStep =>
  afterSaves(sequence, pick, async (attempt, session) => {
    await attempt.restart(session, 'order');
  });
