/**
 * Makes a proof small. A proof is a set of operations that have no legal order, even if the outcome of all other
 * operations is unknown. Removes operations from the proof until each remaining one is necessary. Tries to remove
 * halves first, then quarters and so on, after Zeller and Hildebrandt, "Simplifying and isolating failure-inducing
 * input" (2002): O(k log n) attempts for a proof of k operations.
 *
 * A write that is removed from the proof is not deleted: its outcome becomes unknown. This only allows more orders, so
 * the smaller proof is valid too. If the write were deleted, reads of its value would become illegal, although they
 * were legal in the history.
 *
 * The first pass also lets operations with unknown outcome take effect several times. This allows even more orders, so
 * its results are valid too. It is faster, because the search need not remember which of these operations it has used,
 * but the proofs can be larger.
 */
import { type History, type Operation, output } from '../history.ts';
import type { Model } from '../models/model.ts';
import type { Limit } from '../verdict.ts';
import type { Part } from './part.ts';

/**
 * The limits for all attempts together (`steps`) and for each one (`bytes`). When the steps are used up, the current
 * proof is returned, even if it is not the smallest.
 */
const totalBudget = { steps: 1_000_000, bytes: 2 ** 24 } as const;

export interface ProofAttempt {
  readonly isIllegal: boolean;
  readonly steps: number;
}

/**
 * Returns the operations of the smaller proof, as indexes into the history. `attempt` checks a part of the history
 * within the given limit.
 */
export function shrinkProof<State, Input, Output>(
  history: History<Input, Output>,
  model: Model<State, Input, Output>,
  part: Part,
  attempt: (part: Part, limit: Limit) => ProofAttempt,
): readonly number[] {
  const isReadOnly = (index: number): boolean => {
    const operation = history[index] as Operation<Input, Output>;
    return model.readOnly?.(operation.input, output(operation)) === true;
  };
  let remainingSteps: number = totalBudget.steps;
  const isIllegal = (candidate: Part): boolean => {
    const share = totalBudget.steps / (candidate.isRepeatable === true ? 200 : 50);
    const trial = attempt(candidate, { steps: Math.min(remainingSteps, share), bytes: totalBudget.bytes });
    remainingSteps -= trial.steps;
    return remainingSteps > 0 && trial.isIllegal;
  };
  const without = (core: Part, start: number, size: number): Part =>
    withUnknownOutcomes(history, core, start, size, isReadOnly);
  const rough = { ...part, isRepeatable: true };
  const first = part.required.length > minOperations && isIllegal(rough) ? shrink(rough, without, isIllegal) : part;
  return shrink({ ...first, isRepeatable: false }, without, isIllegal).required;
}

/** The first pass is skipped for fewer operations than this. */
const minOperations = 50;

function shrink(
  part: Part,
  without: (core: Part, start: number, size: number) => Part,
  isIllegal: (part: Part) => boolean,
): Part {
  let core = part;
  for (let size = half(part.required.length); ; size = half(size)) {
    for (let start = 0; start < core.required.length; ) {
      const smaller = without(core, start, size);
      if (isIllegal(smaller)) core = smaller;
      else start += size;
    }
    if (size <= 1) return core;
  }
}

const half = (size: number): number => Math.ceil(size / 2);

/**
 * Returns the part with `size` fewer required operations, beginning with the one at position `start`. Reads among them
 * are left out, and the other operations become optional.
 */
function withUnknownOutcomes(
  history: History<unknown, unknown>,
  part: Part,
  start: number,
  size: number,
  isReadOnly: (index: number) => boolean,
): Part {
  const uncertainWrites = part.required.slice(start, start + size).filter((index) => !isReadOnly(index));
  const callOf = (index: number): number => history[index]?.call ?? 0;
  return {
    ...part,
    required: part.required.filter((_, at) => at < start || at >= start + size),
    optional: [...part.optional, ...uncertainWrites].sort((a, b) => callOf(a) - callOf(b) || a - b),
  };
}
