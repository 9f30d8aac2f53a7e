/** Converts a part of a history into the arrays of numbers that the search uses. */
import { deadline, type History, type Operation, output } from '../history.ts';
import { identity } from '../identity.ts';
import type { Model } from '../models/model.ts';
import type { Part } from './part.ts';
import type { Problem } from './search.ts';
import { transitions } from './transitions.ts';

export interface SearchInput extends Pick<Problem, 'required' | 'total' | 'readOnly' | 'transitions'> {
  calls: Float64Array;
  deadlines: Float64Array;
}

export function toSearchInput<State, Input, Output>(
  history: History<Input, Output>,
  model: Model<State, Input, Output>,
  part: Part,
): SearchInput {
  const required = part.required.length;
  const total = required + part.optional.length;
  const calls = new Float64Array(total);
  const deadlines = new Float64Array(total).fill(Number.POSITIVE_INFINITY);
  const readOnly = new Uint8Array(total);
  const operations: Operation<Input, Output>[] = [];
  for (let at = 0; at < total; at++) {
    const index = at < required ? part.required[at] : part.optional[at - required];
    const operation = history[index as number] as Operation<Input, Output>;
    calls[at] = operation.call;
    if (at < required) deadlines[at] = deadline(operation);
    if (model.readOnly?.(operation.input, output(operation)) === true) readOnly[at] = 1;
    operations.push(operation);
  }
  const share = total / history.length;
  return { required, total, calls, deadlines, readOnly, transitions: transitions(model, operations, share) };
}

/**
 * Returns for each optional operation the previous equivalent one, or -1 if there is none. The search tries the earlier
 * one first: it can take effect whenever the later one can, with the same result. Operations are equivalent only if
 * `group` returns the same for both.
 */
export function findEquivalentOperations<Input, Output>(
  history: History<Input, Output>,
  part: Part,
  group: (operation: Operation<Input, Output>) => unknown,
): Int32Array {
  const required = part.required.length;
  const twin = new Int32Array(required + part.optional.length).fill(-1);
  const latest = new Map<unknown, number>();
  for (const [at, index] of part.optional.entries()) {
    const operation = history[index] as Operation<Input, Output>;
    const kind = identity([group(operation), operation.input, output(operation)]);
    twin[required + at] = latest.get(kind) ?? -1;
    latest.set(kind, required + at);
  }
  return twin;
}
