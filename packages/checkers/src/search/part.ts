/** A part of a history that is checked separately: one key of a store, or the whole history. */
import { deadline, type History, type Operation } from '../history.ts';
import type { Model } from '../models/model.ts';

/**
 * One part of a history. `required` and `optional` contain indexes into the history, sorted by the time of the call.
 */
export interface Part {
  /** Operations that took effect. */
  readonly required: readonly number[];
  /** Operations with unknown outcome, which may have taken effect. */
  readonly optional: readonly number[];
  /**
   * If true, an optional operation may take effect several times. This makes the search faster, but it may miss an
   * error.
   */
  readonly isRepeatable?: boolean;
}

/** Splits a history into the parts that the model defines. */
export function splitHistory<State, Input, Output>(
  history: History<Input, Output>,
  model: Model<State, Input, Output>,
): Part[] {
  const byKey = new Map<string, { required: number[]; optional: number[] }>();
  for (const index of completedIndices(history, model)) {
    const operation = history[index] as Operation<Input, Output>;
    const key = model.partition === undefined ? '' : model.partition(operation.input);
    let part = byKey.get(key);
    if (part === undefined) byKey.set(key, (part = { required: [], optional: [] }));
    (operation.completion.kind === 'ok' ? part.required : part.optional).push(index);
  }
  return [...byKey.values()];
}

/** Returns the whole history as one part. */
export function wholeHistory<State, Input, Output>(
  history: History<Input, Output>,
  model: Model<State, Input, Output>,
): Part {
  const indices = completedIndices(history, model);
  return {
    required: indices.filter((index) => history[index]?.completion.kind === 'ok'),
    optional: indices.filter((index) => history[index]?.completion.kind === 'info'),
  };
}

/**
 * Returns the positions of all operations, sorted by the time of the call. Leaves out failed operations and reads
 * without an output.
 */
function completedIndices<State, Input, Output>(
  history: History<Input, Output>,
  model: Model<State, Input, Output>,
): number[] {
  const indices: number[] = [];
  for (let index = 0; index < history.length; index++) {
    const operation = history[index] as Operation<Input, Output>;
    const { kind } = operation.completion;
    if (!(operation.call <= deadline(operation))) throw new RangeError(describeInvalidTimes(operation, index));
    if (kind === 'fail' || (kind === 'info' && model.readOnly?.(operation.input, undefined) === true)) continue;
    indices.push(index);
  }
  return sortByCall(history, indices);
}

/** Sorts positions in the history by the time of the call. With equal times, the lower position comes first. */
export function sortByCall(history: History<unknown, unknown>, indices: number[]): number[] {
  const callOf = (index: number): number => (history[index] as Operation<unknown, unknown>).call;
  return indices.sort((a, b) => callOf(a) - callOf(b) || a - b);
}

function describeInvalidTimes(operation: Operation<unknown, unknown>, index: number): string {
  return `Cannot check this history: operation ${index}, of process ${operation.process}, is called at ${operation.call} and completes at ${deadline(operation)}; a completion comes at the call or after it.`;
}
