/** Records the values of each call of a student's function, in the order in which the call computes them. */
import type { RecordedCall } from '@weekend/protocol';
import { originalCall, runningCall } from '@weekend/protocol/execution';
import { formatValue, lengthOf, readField } from './format-value.ts';
import { type Site, valueRecorderName } from './site.ts';

export interface Observation {
  scope: Scope;
  site: Site;
  /** An object is formatted at once, because it can change. */
  value: { text: string; length: number | undefined } | string | number | bigint | boolean | symbol | null | undefined;
}

/** A call with more values shows none, because its last ones are missing. */
const maxObservations = 3000;

/** Limits the time and the memory of one recording. A longer one shows no values. */
const maxTotal = 500_000;

const logs = new WeakMap<RecordedCall, Observation[]>();
let isOn = false;
let total = 0;

/** Lets instrumented files record values. Call this before they load. */
export function installValueRecorder(): void {
  Reflect.set(globalThis, valueRecorderName, (file: string, sites: Site[]) => new Scope({ file, sites }));
}

/** Records values only while `run` runs, because this takes time. */
export async function recordingValues<Result>(run: () => Promise<Result>): Promise<Result> {
  isOn = true;
  total = 0;
  try {
    return await run();
  } finally {
    isOn = false;
  }
}

export function observationsOf(call: RecordedCall): readonly Observation[] {
  const log = logs.get(originalCall(call)) ?? [];
  return log.length < maxObservations && total < maxTotal ? log : [];
}

const unreadable = Symbol('unreadable');

/** One run of a function's body or of a loop's body. The instrumented code calls its methods. */
export class Scope {
  readonly module: { file: string; sites: readonly Site[] };
  readonly site: Site | undefined;
  /** The scope around a pass or a callback. */
  readonly parent: Scope | undefined;
  readonly #log: Observation[] | undefined;

  constructor(module: Scope['module'], site?: Site, parent?: Scope, log?: Observation[]) {
    this.module = module;
    this.site = site;
    this.parent = parent;
    this.#log = log;
  }

  /** Begins the scope of site `id`. The sites of its variables follow that site. */
  enter(id: number, ...variables: unknown[]): Scope {
    if (!isOn || total >= maxTotal) return this.#log ? new Scope(this.module) : this;
    const site = this.module.sites[id];
    // A function that starts while no call runs could belong to any earlier call, so it records nothing.
    const isOwn = site?.role === 'function' || !this.site;
    const scope = new Scope(this.module, site, isOwn ? undefined : this, isOwn ? logOfRunningCall() : this.#log);
    scope.saw(id, undefined);
    for (const [i, value] of variables.entries()) scope.saw(id + 1 + i, value);
    return scope;
  }

  saw<Value>(id: number, value: Value): Value {
    const site = this.module.sites[id];
    if (site && this.#log && this.#log.length < maxObservations && ++total < maxTotal)
      this.#log.push({ scope: this, site, value: capture(site, value) });
    return value;
  }

  /** Records the value at a path, unless a getter is on the way. */
  read(id: number, start: unknown, ...keys: unknown[]): void {
    if (!this.#log) return;
    const step = (object: unknown, key: unknown): unknown =>
      isObject(object) && (typeof key === 'string' || typeof key === 'number') && Object.hasOwn(object, key)
        ? readField(object, key, unreadable)
        : unreadable;
    const value = keys.reduce(step, start);
    if (value !== unreadable) this.saw(id, value);
  }
}

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null;

const anyObject = { text: '', length: undefined };

function capture(site: Site, value: unknown): Observation['value'] {
  if (site.role === 'result' && site.step) return typeof value === 'number' ? value + site.step : anyObject;
  if (!isObject(value) && typeof value !== 'function') return value as Observation['value'];
  // Most of these objects are the state, a message or the world.
  if (
    site.role === 'condition' ||
    site.role === 'field' ||
    (site.role === 'parameter' && lengthOf(value) === undefined)
  )
    return anyObject;
  return { text: formatValue(value), length: lengthOf(value) };
}

function logOfRunningCall(): Observation[] | undefined {
  const call = runningCall();
  if (call && !logs.has(call)) logs.set(call, []);
  return call && logs.get(call);
}

/** Returns the text of a value, or '' if it was not recorded. */
export const textOf = ({ value }: Observation): string => (isObject(value) ? value.text : formatValue(value));
