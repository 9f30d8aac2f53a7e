/**
 * Turns a model into a table of numbers: each state gets a number, and the result of each operation in each state is
 * computed only once. A search repeats the same steps millions of times.
 */
import { type Operation, output } from '../history.ts';
import { type Identity, identity } from '../identity.ts';
import type { Model } from '../models/model.ts';

/** The number of a state. The initial state is 0. */
export type StateId = number;

/** Used instead of a state: the model does not allow the output in this state. */
const notAllowed = -1;

/** Used instead of a state: the model does not allow the output in this state, and later appends cannot change that. */
export const deadState = -2;

export interface Transitions {
  /**
   * Returns the state after operation `index` in `state`. If the model does not allow the operation there, returns
   * `notAllowed` or `deadState`, which are negative.
   */
  next(state: StateId, index: number): StateId;
  /**
   * Returns the state after operation `index` if it is the same for every state before, as after a write. Returns
   * `undefined` if the operation only adds to the state, like an append.
   */
  sets(index: number): StateId | undefined;
  /** Returns the approximate memory of the states and the table. */
  bytes(): number;
}

/** The maximum number of entries in the table. Results for further states are computed each time. */
const maxEntries = 1 << 22;
/** The maximum for the tables of all parts of a history together. */
const maxEntriesOfHistory = 1 << 24;

/** `share` is the fraction of the history that `operations` are. */
export function transitions<State, Input, Output>(
  model: Model<State, Input, Output>,
  operations: readonly Operation<Input, Output>[],
  share: number,
): Transitions {
  const width = operations.length;
  const tableCap = Math.min(maxEntries, Math.floor(maxEntriesOfHistory * share));
  const states: State[] = [model.initial];
  const ids = new Map<Identity, StateId>([[identity(model.initial), 0]]);
  let stateBytes = 0;
  /** One row per state, one column per operation. 0 means not computed yet, otherwise the result plus 3. */
  let table = new Int32Array(width * 4);

  function next(state: StateId, index: number): StateId {
    const cell = state * width + index;
    if (cell >= table.length && !grow(cell)) return computeNext(state, index);
    const cached = table[cell] as number;
    if (cached !== 0) return cached - 3;
    const after = computeNext(state, index);
    table[cell] = after + 3;
    return after;
  }

  function computeNext(state: StateId, index: number): StateId {
    const operation = operations[index] as Operation<Input, Output>;
    const before = states[state] as State;
    const answer = output(operation);
    const after = model.step(before, operation.input, answer);
    if (after !== undefined) return stateIdOf(after);
    const mayYet = answer === undefined || (model.growth?.mayYetAnswer(before, operation.input, answer) ?? true);
    return mayYet ? notAllowed : deadState;
  }

  function sets(index: number): StateId | undefined {
    const state = model.growth?.sets((operations[index] as Operation<Input, Output>).input);
    return state === undefined ? undefined : stateIdOf(state);
  }

  function stateIdOf(state: State): StateId {
    const key = identity(state);
    const cached = ids.get(key);
    if (cached !== undefined) return cached;
    ids.set(key, states.length);
    stateBytes += 100 + (typeof key === 'string' ? 2 * key.length : 0);
    return states.push(state) - 1;
  }

  function grow(cell: number): boolean {
    if (cell >= tableCap) return false;
    const larger = new Int32Array(Math.min(tableCap, Math.max(table.length * 2, cell + width)));
    larger.set(table);
    table = larger;
    return true;
  }

  return { next, sets, bytes: () => table.byteLength + stateBytes };
}
