/** Adds one slip with an odd value to a correct stage. This file becomes part of a submission, so it imports nothing. */

type Fields = Record<PropertyKey, unknown>;
type Callable = (...args: unknown[]) => unknown;

class Box {}

const isObject = (value: unknown): value is Fields => typeof value === 'object' && value !== null;
const copyOf = (value: unknown): Fields => (Array.isArray(value) ? ([...value] as never) : { ...Object(value) });

/** Each function gets the correct value, and returns the odd one. */
export const oddValues = {
  undefined: () => undefined,
  null: () => null,
  NaN: () => Number.NaN,
  infinity: () => Number.POSITIVE_INFINITY,
  negative: () => -1,
  'negative zero': () => -0,
  boolean: () => true,
  text: (right) => (isObject(right) ? 'text' : String(right)),
  'long text': () => 'x'.repeat(3_000),
  bigint: (right) => BigInt(Number.isInteger(right) ? (right as number) : 1),
  symbol: () => Symbol.for('odd'),
  function: () => isObject,
  'empty object': () => ({}),
  'in an array': (right) => [right],
  holes: (right) => new Array(Array.isArray(right) ? right.length : 2),
  'last hole': (right) => Object.assign([right].flat(), { length: [right].flat().length + 1 }),
  'array with names': (right) => Object.assign([], isObject(right) ? right : { right }),
  instance: (right) => Object.assign(new Box(), right),
  'no prototype': (right) => Object.assign(Object.create(null), right),
  frozen: (right) => Object.freeze(isObject(right) ? copyOf(right) : {}),
  getter: (right) => Object.defineProperty(copyOf(right), 'odd', { get: () => 1, enumerable: true }),
  'symbol key': (right) => Object.assign(copyOf(right), { [Symbol.for('odd')]: 1 }),
  'undefined field': (right) => Object.assign(copyOf(right), { odd: undefined }),
  date: (right) => new Date(typeof right === 'number' ? right : 0),
  set: (right) => new Set([right].flat()),
  map: (right) => new Map(Object.entries(Object(right))),
  bytes: (right) => Uint8Array.from([right].flat(), (each) => (typeof each === 'number' ? each : 0)),
  error: () => new RangeError('odd'),
  promise: (right) => Promise.resolve(right),
  'rejected promise': () => Promise.reject(new Error('odd')),
  cycle: (right) => {
    const copy = { ...Object(right) };
    return Object.assign(copy, { odd: copy });
  },
} satisfies Record<string, (right: unknown) => unknown>;

export interface Slip {
  /** The function with the slip. Default: all. */
  handler?: string | undefined;
  /** `call`: an argument for `world`, or for another object or function of the test. `state`: the first argument. */
  place: 'call' | 'state' | 'result' | 'throw' | 'unbound call';
  /** The method whose call has the slip. Default: all. */
  method?: string | undefined;
  /** Selects an argument or a field on each level, modulo their number. */
  path: readonly number[];
  value: keyof typeof oddValues;
  /** Whether the code ignores an error of the call. */
  isCaught: boolean;
}

/** Returns the stage with two more functions: one selects the slip, and one says whether it has happened since then. */
export function withSlips(stage: object, first?: Slip): Record<string, Callable> {
  let [slip, hasHappened] = [first, false];

  const replace = (right: unknown, [index, ...rest]: readonly number[], { value }: Slip): unknown => {
    const keys = isObject(right) ? Object.keys(right) : [];
    const key = keys[(index ?? Number.NaN) % keys.length];
    hasHappened = true;
    if (key === undefined) return (oddValues[value] as Callable)(right);
    return Object.assign(copyOf(right), { [key]: replace((right as Fields)[key], rest, slip as Slip) });
  };

  const watchFunction =
    (act: Callable, owner: unknown, name: string, now: Slip): Callable =>
    (...args) => {
      if ((now.method ?? name) !== name) return act.apply(owner, args);
      hasHappened = true;
      try {
        if (now.place === 'unbound call') return act(...args);
        return act.apply(owner, [replace(args, now.path, now)].flat());
      } catch (error) {
        if (!now.isCaught) throw error;
        return undefined;
      }
    };

  const watch = (arg: unknown, now: Slip): unknown => {
    if (typeof arg === 'function') return watchFunction(arg as Callable, undefined, 'callback', now);
    if (!isObject(arg) || !['setTimer', 'wait', 'batch'].some((name) => name in arg)) return arg;
    const methods = 'save send setTimer clearTimer choose wait block get batch iterator'.split(' ');
    const watched = methods.map((name) => [name, watchFunction(arg[name] as Callable, arg, name, now)]);
    return Object.defineProperty(Object.fromEntries(watched), 'now', { get: () => arg.now });
  };

  const run = (name: string, args: unknown[]): unknown => {
    const call = (given: unknown[]): unknown => Reflect.apply(Reflect.get(stage, name), stage, given);
    const now = slip;
    if (!now || (now.handler ?? name) !== name) return call(args);
    if (now.place.endsWith('call')) return call(args.map((arg) => watch(arg, now)));
    const result = call(args);
    if (now.place === 'throw') throw replace('text', [], now);
    const change = (value: unknown): unknown => replace(value, now.path.slice(1), now);
    if (now.place === 'result') return result instanceof Promise ? result.then(change) : change(result);
    if (isObject(args[0])) Object.assign(args[0], replace(args[0], now.path, now));
    return result;
  };

  const handlers = Object.keys(stage).map((name) => [name, (...args: unknown[]) => run(name, args)]);
  return {
    ...Object.fromEntries(handlers),
    selectSlip(next: Slip): void {
      [slip, hasHappened] = [next, false];
    },
    hasSlipHappened: () => hasHappened,
  };
}
