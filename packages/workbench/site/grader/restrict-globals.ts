/** Applies the grader's rules for globals to a worker: no timers, no network, and frozen built-in objects. */
import { removeGlobals } from '@weekend/runner/isolation/restrictions/globals';

/** Set by the build: the globals that belong to JavaScript itself. */
declare const LANGUAGE_GLOBALS: readonly string[];

export function restrictGlobals(write: (text: string) => void): void {
  // A worker inherits globals such as `fetch`, but `removeGlobals` sees only own properties.
  for (let scope = Object.getPrototypeOf(globalThis); scope !== Object.prototype; scope = Object.getPrototypeOf(scope))
    for (const name of Object.getOwnPropertyNames(scope)) {
      Object.defineProperty(globalThis, name, { ...Object.getOwnPropertyDescriptor(scope, name), configurable: true });
      Reflect.deleteProperty(scope, name);
    }
  removeGlobals(
    LANGUAGE_GLOBALS.filter((name) => name in globalThis),
    { format: (...values) => values.map(formatValue).join(' '), inspect: formatValue, write },
  );
}

function formatValue(value: unknown): string {
  if (typeof value !== 'object' || value instanceof Error) return String(value);
  try {
    return JSON.stringify(value, (_, part) => (part instanceof Map || part instanceof Set ? [...part] : part));
  } catch {
    return Object.prototype.toString.call(value);
  }
}
