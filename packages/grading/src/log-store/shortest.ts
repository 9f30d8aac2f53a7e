/** Shortens a sequence of saves that fails, so that its report is easier to read. */
import { CheckFailed } from '../check.ts';
import { isNotWritten, StageError } from '../stage-errors.ts';
import type { SaveSequence } from './save-sequences.ts';
import type { LogStoreScenario } from './scenario.ts';

export type Attempt = (scenario: LogStoreScenario, sequence: SaveSequence) => Promise<void>;

/** Runs the sequence. If it fails, throws the error of the shortest sequence that fails too, and `scenario` gets its trace. */
export async function shortestOf(scenario: LogStoreScenario, sequence: SaveSequence, attempt: Attempt): Promise<void> {
  let failed = await run(scenario, sequence, attempt);
  if (failed === undefined) return;
  for (let next: SaveSequence | undefined = sequence; next; ) {
    const shorter: SaveSequence[] = shortened(next);
    next = undefined;
    for (const each of shorter) {
      const other = scenario.another();
      const error = await run(other, each, attempt).catch(ignoreInvalid);
      if (error === undefined || isNotWritten(error)) continue;
      scenario.replaceWith(other);
      failed = error;
      next = each;
      break;
    }
  }
  throw failed;
}

async function run(scenario: LogStoreScenario, sequence: SaveSequence, attempt: Attempt): Promise<Error | undefined> {
  try {
    await attempt(scenario, sequence);
    return undefined;
  } catch (error) {
    if (error instanceof CheckFailed || error instanceof StageError) return error;
    // The sequence is invalid: a save contains the end of a list, but the save with its start was left out.
    if (error instanceof RangeError) return undefined;
    throw error;
  }
}

/** Without the save that made a field a list, a later save may extend a value that is not a list. */
function ignoreInvalid(error: unknown): undefined {
  if (!(error instanceof TypeError)) throw error;
}

/** Returns all sequences that have one step less, or one save less. */
function shortened(sequence: SaveSequence): SaveSequence[] {
  return sequence.flatMap((step, at) => {
    const [before, after] = [sequence.slice(0, at), sequence.slice(at + 1)];
    const fewer = step.saves.map((_, i) => ({ ...step, saves: step.saves.filter((_save, other) => other !== i) }));
    return [[...before, ...after], ...(step.saves.length > 1 ? fewer.map((each) => [...before, each, ...after]) : [])];
  });
}
