/** Tests that `open` ignores a value that a crash has torn during its write, and keeps everything before it. */
import { checkInstruction } from '../../../step-notes.ts';
import { event } from '../check.ts';
import { allTornValues, someTornValues } from '../crashes.ts';
import { largeSaves, shortSequences, typicalSaves } from '../save-sequences.ts';
import { type ScenarioStep, scenarios } from '../scenario.ts';
import { oldestFirst } from '../session.ts';
import { survives, survivesRandomSaves } from './all-or-nothing.ts';

export const tornTail = scenarios(() => [
  ...shortSequences.map((sequence) => survives(sequence, oldestFirst, someTornValues)),
  survives(typicalSaves, oldestFirst, someTornValues),
  survives(largeSaves, oldestFirst, someTornValues),
  survives(typicalSaves.slice(0, 3), oldestFirst, allTornValues, false),
  survivesRandomSaves('torn tail', 25, someTornValues),
  reusesTornKey,
]);

/** Checks an instruction of step 5 that only step 6 would test. */
const reusesTornKey: ScenarioStep = async (scenario) => {
  const first = await scenario.open();
  await first.saveOneByOne({ currentTerm: 1 });
  const [[key, value] = ['', ''], ...others] = first.store.contents;
  // Another design can need several keys for one save.
  if (others.length > 0) return;
  const torn = value.slice(0, -1);
  const second = scenario.start(new Map([[key, torn]]), [event('torn-value', { key, length: torn.length })]);
  await second.open();
  await second.saveOneByOne({ currentTerm: 2 });
  checkInstruction('torn-key', second.store.contents.get(key) === torn, false);
};
