/**
 * Defines which members of the suite's objects the code of stages 01 and 06 may use: only those that the stage's contract names.
 * In `grade` and in `class grade`, that code therefore cannot reach the disk behind a store or the clock behind a world.
 */
import { replaceHandlers } from '@weekend/protocol/internal/replace-handlers';

interface Contract {
  methods: readonly string[];
  fields: readonly string[];
  /** The methods that always return a promise. */
  posted?: readonly string[];
}

const alwaysPosted = (...posted: string[]): Omit<Contract, 'fields'> => ({ methods: posted, posted });

const contracts: readonly Contract[] = [
  // Stage 01: World, Account, Cell, Mutex, Workers.
  { methods: ['wait', 'block'], fields: ['now'] },
  { ...alwaysPosted('read', 'write'), fields: ['id', 'lock'] },
  { ...alwaysPosted('read', 'write'), fields: [] },
  { ...alwaysPosted('acquire', 'run'), fields: [] },
  { ...alwaysPosted('run'), fields: ['count'] },
  // Stage 01: the observer of a counter, which also stores the counter's value.
  { methods: ['before', 'after'], fields: [] },
  // Stage 06: OrderedStore and its iterator.
  { methods: ['get', 'batch', 'iterator'], posted: ['get', 'batch'], fields: [] },
  { methods: ['next', 'return', 'throw', '@@asyncIterator'], posted: ['next', 'return', 'throw'], fields: [] },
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
