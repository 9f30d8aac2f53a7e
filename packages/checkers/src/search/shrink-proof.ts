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
import { maxListedOperations } from '../display/format.ts';
import { deadline, type History, type Operation, output } from '../history.ts';
import type { Model } from '../models/model.ts';
import type { Limit } from '../verdict.ts';
import { type Part, sortByCall } from './part.ts';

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
 * within the given limit. `failedAt` is the time at which the search failed. A proof that is too long to list begins there.
 */
export function shrinkProof<State, Input, Output>(
  history: History<Input, Output>,
  model: Model<State, Input, Output>,
  part: Part,
  attempt: (part: Part, limit: Limit) => ProofAttempt,
  failedAt: number = lastCompletion(history, part),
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
  const shrinker: Shrinker = {
    isIllegal,
    hasBudget: () => remainingSteps > 0,
    without: (core, removed) => withUnknownOutcomes(history, core, removed, isReadOnly),
  };
  const distance = (index: number): number => Math.abs(completionTime(history, index) - failedAt);
  const nearestFirst = (indices: readonly number[]): number[] => [...indices].sort((a, b) => distance(a) - distance(b));

  const rough = part.required.length > minOperations && findRoughProof(part, nearestFirst(part.required), shrinker);
  const first = rough ? shrink(rough, shrinker) : part;
  const { required } = shrink({ ...first, isRepeatable: false }, shrinker);
  return required.length > maxListedOperations ? nearestFirst(required) : required;
}

interface Shrinker {
  /** Returns false also if the attempt exceeds its share of the budget. */
  isIllegal(part: Part): boolean;
  hasBudget(): boolean;
  without(part: Part, removed: readonly number[]): Part;
}

/** The first pass is skipped for fewer operations than this. */
const minOperations = 50;

/**
 * Returns the proof with which the first pass starts. One attempt cannot search a long history, so this function tries the
 * operation nearest to the failure, then the nearest two, four and so on.
 */
function findRoughProof(
  part: Part,
  nearestFirst: readonly number[],
  { isIllegal, without }: Shrinker,
): Part | undefined {
  for (let size = 1; size < 2 * nearestFirst.length; size *= 2) {
    const candidate = without({ ...part, isRepeatable: true }, nearestFirst.slice(size));
    if (isIllegal(candidate)) return candidate;
  }
  return undefined;
}

function shrink(part: Part, { isIllegal, hasBudget, without }: Shrinker): Part {
  let core = part;
  for (let size = half(part.required.length); ; size = half(size)) {
    for (let start = 0; start < core.required.length;) {
      if (!hasBudget()) return core;
      const smaller = without(core, core.required.slice(start, start + size));
      if (isIllegal(smaller)) core = smaller;
      else start += size;
    }
    if (size <= 1) return core;
  }
}

const half = (size: number): number => Math.ceil(size / 2);

const completionTime = (history: History<unknown, unknown>, index: number): number =>
  deadline(history[index] as Operation<unknown, unknown>);

const lastCompletion = (history: History<unknown, unknown>, { required }: Part): number =>
  required.reduce((last, index) => Math.max(last, completionTime(history, index)), Number.NEGATIVE_INFINITY);

/** Returns a part that no longer requires the `removed` operations. Reads among them are left out, and the others become optional. */
function withUnknownOutcomes(
  history: History<unknown, unknown>,
  part: Part,
  removed: readonly number[],
  isReadOnly: (index: number) => boolean,
): Part {
  const removedSet = new Set(removed);
  const uncertainWrites = removed.filter((index) => !isReadOnly(index));
  return {
    ...part,
    required: part.required.filter((index) => !removedSet.has(index)),
    optional: sortByCall(history, [...part.optional, ...uncertainWrites]),
  };
}
