/**
 * Defines which members of the suite's objects the code of stages 01 and 06 may use: only those that the stage's contract names.
 * In `grade` and in `class grade`, that code therefore cannot reach the disk behind a store or the clock behind a world.
 */
import type { Account, Cell, Mutex, Workers, World } from '@weekend/concurrency';
import type { CounterObserver } from '@weekend/concurrency/watched-counter';
import type { OrderedStore } from '@weekend/log-store';
import { replaceHandlers } from '@weekend/protocol/internal/replace-handlers';

interface Contract<Name extends string = string> {
  methods: readonly Name[];
  fields: readonly Name[];
  /** The methods that always return a promise. */
  posted?: readonly Name[];
}

/** Returns a contract whose methods all return a promise. */
const alwaysPosted = <Name extends string>(posted: Name[], fields: Name[] = []): Contract<Name> => ({
  methods: posted,
  posted,
  fields,
});

const contracts: readonly Contract[] = [
  { methods: ['wait', 'block'], fields: ['now'] } satisfies Contract<keyof World>,
  alwaysPosted<keyof Account>(['read', 'write'], ['id', 'lock']),
  alwaysPosted<keyof Cell>(['read', 'write']),
  alwaysPosted<keyof Mutex>(['acquire', 'run']),
  alwaysPosted<keyof Workers>(['run'], ['count']),
  { methods: ['before', 'after'], fields: [] } satisfies Contract<keyof CounterObserver>,
  { methods: ['get', 'batch', 'iterator'], posted: ['get', 'batch'], fields: [] } satisfies Contract<
    keyof OrderedStore
  >,
  {
    methods: ['next', 'return', 'throw', '@@asyncIterator'],
    posted: ['next', 'return', 'throw'],
    fields: [],
  } satisfies Contract<keyof AsyncIterator<unknown> | '@@asyncIterator'>,
];

const keyOf = (name: string): PropertyKey => (name === '@@asyncIterator' ? Symbol.asyncIterator : name);

/** Returns the first contract of which the object has all members. */
export const findContract = (object: object): Contract | undefined =>
  contracts.find(({ methods, fields }) => [...methods, ...fields].every((name) => keyOf(name) in object));

/** Returns a stage whose functions receive the suite's objects as a sandbox passes them. */
export const hideInternals = (stage: Record<string, unknown>): Record<string, unknown> =>
  replaceHandlers(
    stage,
    (_, run) =>
      (...args) =>
        run(...args.map(toFacade)),
  );

/** An object always has the same facade, because a student can compare accounts by `===`. */
const facades = new WeakMap<object, object>();

function toFacade(value: unknown): unknown {
  if (typeof value !== 'object' || value === null || value instanceof Promise) return value;
  return facades.get(value) ?? createFacade(value);
}

function createFacade(object: object): object {
  const contract = findContract(object);
  if (!contract) return object;

  const facade = {};
  facades.set(object, facade);
  for (const key of contract.methods.map(keyOf)) {
    // As with the original, `{ ...store }` does not copy the methods of a class.
    const enumerable = Object.hasOwn(object, key);
    const value = function (this: unknown, ...args: unknown[]): unknown {
      return toFacade(Reflect.apply(Reflect.get(object, key), this === facade ? object : this, args.map(copyArrays)));
    };
    Object.defineProperty(facade, key, { value, enumerable, configurable: true, writable: true });
  }
  for (const key of contract.fields) {
    const get = (): unknown => toFacade(Reflect.get(object, key));
    Object.defineProperty(facade, key, { get, enumerable: true, configurable: true });
  }
  return facade;
}

/** An array that leaves a sandbox keeps only its items. */
const copyArrays = (value: unknown): unknown => (Array.isArray(value) ? Array.from(value, copyArrays) : value);
