/** Tests that a power failure cannot remove the data of a successful save. */
import { checkSettledSaves } from '../after-crash.ts';
import {
  overwritingSaves,
  randomSequence,
  type SaveSequence,
  sequentialSaves,
  shortSequences,
  typicalSaves,
} from '../save-sequences.ts';
import { randomRuns, type ScenarioStep, scenarios } from '../scenario.ts';
import { oldestFirst, type Pick } from '../session.ts';
import { afterSaves } from '../shortest.ts';
import { durableEvents } from '../simulated-store.ts';

export const durable = scenarios(() => [
  ...shortSequences.map((sequence) => keepsSuccessfulSaves(sequence, oldestFirst)),
  ...[typicalSaves, overwritingSaves].map((saves) => keepsSuccessfulSaves(sequentialSaves(saves), oldestFirst)),
  keepsManySaves,
  randomRuns('durable', 4, (random) => keepsSuccessfulSaves(sequentialSaves(randomSequence(random)), oldestFirst)),
]);

/** Lets the power fail after each successful save of the sequence. */
export const keepsSuccessfulSaves = (sequence: SaveSequence, pick: Pick): ScenarioStep =>
  afterSaves(sequence, pick, (attempt, session) => checkSettledSaves(attempt, session));

/** Each of many saves must be durable, not only most of them. */
const keepsManySaves: ScenarioStep = async (scenario) => {
  const session = await scenario.open();
  for (let i = 0; i < 120; i += 1) await session.saveOneByOne({ currentTerm: i + 1 });
  const { tape } = session.store;
  // A restart after each save would take long, so tests only the moments at which something is not durable.
  const canLoseData = (moment: number) =>
    tape.slice(durableEvents(tape, moment), moment).some(({ kind }) => kind === 'operation');
  await checkSettledSaves(scenario, session, canLoseData);
};
