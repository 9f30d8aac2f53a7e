/** Records what chosen calls change in their first argument, which is the state of a handler, and what they save and send. */
import type { CallOutcome } from '@weekend/grading/code-lines';
import { copyPlainData, findNonPlainPart } from '@weekend/protocol';
import type { CallObserver } from '@weekend/protocol/execution';
import { changes } from '@weekend/trace-view/text';
import type { Notation } from './format-value.ts';

/** Returns an observer that fills `outcomes` for the calls with these `numbers`. */
export function observeOutcomes(
  numbers: ReadonlySet<number>,
  notation: Notation | undefined,
): { observer: CallObserver; outcomes: ReadonlyMap<number, CallOutcome> } {
  const outcomes = new Map<number, CallOutcome>();
  const hasShortForm = (value: unknown): boolean => notation?.(value, () => '') !== undefined;
  const observer: CallObserver = ({ number }, [state]) => {
    if (!numbers.has(number)) return undefined;
    // A list is not a state. Its changes would have no name, such as `[2] was removed`, and the rows of values show them.
    const before = Array.isArray(state) ? undefined : copyIfPlain(state);
    return ({ effects }) => {
      const after = before && copyIfPlain(state);
      const changed = after ? changes(before, after, hasShortForm) : [];
      outcomes.set(number, { changes: changed, effects: copyIfPlain(effects) ?? [] });
    };
  };
  return { observer, outcomes };
}

/** Only plain data can be compared without running the student's code, and sent to the parent process. */
const copyIfPlain = <Value>(value: Value): Value | undefined =>
  findNonPlainPart(value, '') ? undefined : copyPlainData(value);
