/** Tests that after a crash at any moment, a save exists completely or not at all, and never without the saves before it. */
import { checkCrash } from '../after-crash.ts';
import { checkCompaction } from '../compaction.ts';
import { crashes, noTornValues, type TornValues } from '../crashes.ts';
import {
  concurrentSaves,
  largeSaves,
  overwritingSaves,
  randomSequence,
  type SaveSequence,
  shortSequences,
  typicalSaves,
} from '../save-sequences.ts';
import { randomRuns, type ScenarioStep, scenarios } from '../scenario.ts';
import { newestFirst, oldestFirst, type Pick } from '../session.ts';
import { afterSaves } from '../shortest.ts';

export const allOrNothing = scenarios(() => [
  ...[...shortSequences, typicalSaves, overwritingSaves, largeSaves].flatMap((sequence) => [
    survives(sequence, oldestFirst, noTornValues),
    survives(sequence, newestFirst, noTornValues),
  ]),
  survives(concurrentSaves, newestFirst, noTornValues),
  survivesRandomSaves('all or nothing', 4, noTornValues),
  checkCompaction,
]);

/** Runs the saves, and checks the restored data after a crash at each moment of the run. */
export const survives = (sequence: SaveSequence, pick: Pick, tears: TornValues, continues = true): ScenarioStep =>
  afterSaves(sequence, pick, async (attempt, session) => {
    for (const crash of crashes(session.store, tears)) await checkCrash(attempt, session, crash, continues);
  });

/** Like `survives`, but with random saves. Does one run for every `seedsPerRun` seeds, because a run takes long. */
export const survivesRandomSaves = (stream: string, seedsPerRun: number, tears: TornValues): ScenarioStep =>
  randomRuns(stream, seedsPerRun, (random, pick) => survives(randomSequence(random), pick, tears));
