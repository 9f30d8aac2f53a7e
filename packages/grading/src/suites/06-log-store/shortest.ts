/** Shortens a sequence of saves that fails, so that its report is easier to read. */
import type { Saved } from '@weekend/log-store';
import { type Changes, isTail } from '@weekend/protocol';
import { isRecording } from '@weekend/protocol/execution';
import { CheckFailed } from '../../check.ts';
import { isNotWritten, StageError } from '../../stage-errors.ts';
import { type Entry, runSequence, type SaveSequence } from './save-sequences.ts';
import type { LogStoreScenario, ScenarioStep } from './scenario.ts';
import type { Pick, Session } from './session.ts';

/** `session` has opened an empty store. */
type Attempt = (scenario: LogStoreScenario, session: Session, sequence: SaveSequence) => Promise<void>;

/** Returns a step that runs the sequence. If it fails, the step reports the shortest sequence that fails too. */
export const shortestOf =
  (sequence: SaveSequence, pick: Pick | undefined, attempt: Attempt): ScenarioStep =>
  async (scenario) => {
    const choices: number[] = [];
    const run = async (own: LogStoreScenario, saves: SaveSequence) =>
      attempt(own, await own.open(pick && repeating(pick, choices)), saves);
    let failed = await run(scenario, sequence).catch(asFailure);
    if (!failed) return;
    let shortest = sequence;
    for (let candidates = shortened(sequence); candidates.length > 0;) {
      const [shorter, other] = [candidates.shift() as SaveSequence, scenario.another()];
      const error = await run(other, shorter).catch(asFailure).catch(ignoreInvalid);
      if (!error || isNotWritten(error)) continue;
      scenario.replaceWith(other);
      [failed, shortest, candidates] = [error, shorter, shortened(shorter)];
    }
    // The report of a thrown error shows the lines and the output of the last run.
    if (isRecording() && failed instanceof StageError) await run(scenario.another(), shortest).catch(asFailure);
    throw failed;
  };

/** Like `shortestOf`, but `run` makes the saves, and then `check` tests the store. */
export const afterSaves = (
  sequence: SaveSequence,
  pick: Pick | undefined,
  check: Attempt,
  run = runSequence,
): ScenarioStep =>
  shortestOf(sequence, pick, (scenario, session, saves) =>
    run(session, saves).then(() => check(scenario, session, saves)),
  );

/** Returns a `Pick` that repeats the `choices` of earlier runs, so that a shorter sequence gets the same order of batches. */
function repeating(pick: Pick, choices: number[]): Pick {
  let next = 0;
  return (running) => {
    if (running === 1) return pick(running);
    choices[next] ??= pick(running);
    return Math.min(choices[next++] as number, running - 1);
  };
}

function asFailure(error: unknown): Error | undefined {
  if (error instanceof CheckFailed || error instanceof StageError) return error;
  // The sequence is invalid: a save contains the end of a list, but the save with its start was left out.
  if (error instanceof RangeError) return undefined;
  throw error;
}

/** Without the save that made a field a list, a later save may extend a value that is not a list. */
function ignoreInvalid(error: unknown): undefined {
  if (!(error instanceof TypeError)) throw error;
}

/** With more saves, it would take too long to simplify each of them. */
const maxSavesToSimplify = 12;

/** Returns all sequences that have one step less, one save less, or simpler saves. */
function shortened(sequence: SaveSequence): SaveSequence[] {
  const withEachSave = (replace: (save: Changes<Saved>) => Changes<Saved>[][]) =>
    sequence.flatMap((step, at) =>
      step.saves.flatMap((save, i) =>
        replace(save).map((saves) => sequence.with(at, { ...step, saves: step.saves.toSpliced(i, 1, ...saves) })),
      ),
    );
  const shorter = [...sequence.map((_, at) => sequence.toSpliced(at, 1)), ...withEachSave(() => [[]])];
  if (sequence.flatMap(({ saves }) => saves).length > maxSavesToSimplify) return shorter;
  return [...shorter, ...withEachSave((save) => simplified(save).map((each) => [each])), ...withLetters(sequence)];
}

/** Returns all saves that have one field less, or half of a long text or of the new items of a list. */
function simplified(save: Changes<Saved>): Changes<Saved>[] {
  const fields = Object.entries(save);
  const fewer = fields.length > 1 ? fields.map((_, i) => Object.fromEntries(fields.toSpliced(i, 1))) : [];
  return [...fewer, ...fields.flatMap(([name, change]) => halves(change).map((half) => ({ ...save, [name]: half })))];
}

function halves(change: unknown): unknown[] {
  if (typeof change === 'string' && change.length > 4)
    return [change.slice(0, change.length >> 1), change.slice(change.length >> 1)];
  return isTail(change) && change.items.length > 1
    ? [{ ...change, items: change.items.slice(0, change.items.length >> 1) }]
    : [];
}

/** Returns the sequence with a letter in place of each entry, or nothing if it has no entries. */
function withLetters(sequence: SaveSequence): SaveSequence[] {
  let count = 0;
  const replace = (item: unknown) => ((item as Entry | null)?.command ? ((count++ % 26) + 10).toString(36) : item);
  const inSave = (save: Changes<Saved>, { log } = save): Changes<Saved> => {
    if (isTail(log)) return { ...save, log: { from: log.from, items: log.items.map(replace) } };
    return Array.isArray(log) ? { ...save, log: log.map(replace) } : save;
  };
  const replaced = sequence.map((step) => ({ ...step, saves: step.saves.map((save) => inSave(save)) }));
  return count > 0 ? [replaced] : [];
}
