/**
 * The copy of the state for a learner shares the own objects of stage 04 with the leader, because `onCommand` may update them.
 * But `onElected` also runs on the copy. Each value that it resets inside these objects must exist twice: for the voters, and for the learner.
 */
import { type Address, copyPlainData } from '@weekend/protocol';
import type { OwnValue, State } from '../state.ts';

type Table = Record<string, unknown>;

/** These fields can be large, and stage 04 keeps no own data in them. */
const largeFields: readonly string[] = ['log', 'kv', 'snapshot', 'writing', 'receiving', 'locks', 'receivers'];

/** Runs `elect`, and returns the old values that it has replaced or emptied. New keys and the key `node` stay shared. */
export function findResetValues(state: State, node: Address, elect: () => void): OwnValue[] {
  const fields = Object.fromEntries(Object.entries(state).filter(([field]) => !largeFields.includes(field)));
  const findResets = watchTable(fields, [], node);
  elect();
  return findResets();
}

function watchTable(table: Table, path: readonly string[], node: Address): () => OwnValue[] {
  const before = copyPlainData(table);
  const keys = Object.keys(table).filter((key) => key !== node);
  const watchers = keys.map((key) => {
    const old = { path: [...path, key], value: table[key] };
    const findInner = isTable(old.value) ? watchTable(old.value, old.path, node) : () => [];
    return () => (table[key] === old.value ? findInner() : [old]);
  });
  return () => (keys.every((key) => key in table) ? watchers.flatMap((find) => find()) : [{ path, value: before }]);
}

/** Puts these values into the state, and returns those that were there. */
export function swapValues(state: State, values: readonly OwnValue[]): OwnValue[] {
  return values.map((own) => {
    const table = own.path.slice(0, -1).reduce<unknown>((outer, key) => isTable(outer) && outer[key], state);
    const key = String(own.path.at(-1));
    if (!isTable(table)) return own;
    const value = table[key];
    if (own.value === undefined) delete table[key];
    else table[key] = own.value;
    return { path: own.path, ...(value !== undefined && { value }) };
  });
}

const isTable = (value: unknown): value is Table => typeof value === 'object' && value !== null;
