/**
 * Freezes the built-in objects, so that a submission cannot replace `Array.prototype.includes`, for example. Node's flag
 * `--frozen-intrinsics` also turns all built-in methods into accessors, which makes `slice`, `map` and spread ten times slower.
 */

/** Freezes everything that is reachable from these globals, or from iterators, generators and async functions. */
export function freezeIntrinsics(globalNames: readonly string[]): void {
  const names = globalNames.filter((name) => name !== 'globalThis' && name !== 'console');
  for (const name of names)
    if (/^(Object|Function|\w*Error)$/.test(name)) allowOverriding(Reflect.get(globalThis, name).prototype);
  const reachable = new Set<unknown>([...unnamedPrototypes(), ...names.map((name) => Reflect.get(globalThis, name))]);
  for (const each of reachable) {
    if (Object(each) !== each) continue;
    Object.freeze(each);
    reachable.add(Object.getPrototypeOf(each));
    for (const key of Reflect.ownKeys(each as object)) {
      const { value, get, set } = Object.getOwnPropertyDescriptor(each, key) as PropertyDescriptor;
      reachable.add(value).add(get).add(set);
    }
  }
}

/** Returns the prototypes that no global refers to. */
function unnamedPrototypes(): unknown[] {
  const wrapped = Reflect.get(globalThis, 'Iterator').from({ next: () => ({ done: true, value: undefined }) });
  const iterators = [[].values(), ''[Symbol.iterator](), new Map().keys(), new Set().keys(), ''.matchAll(/a/g)];
  const functions = [function* () {}, async () => {}, async function* () {}];
  return [wrapped, wrapped.map(String), ...iterators, ...functions].map(Object.getPrototypeOf);
}

/** Keeps assignments such as `error.name = …` working. They throw if the prototype has a read-only field of that name. */
function allowOverriding(prototype: object): void {
  for (const key of Reflect.ownKeys(prototype)) {
    const { value, writable, configurable } = Object.getOwnPropertyDescriptor(prototype, key) as PropertyDescriptor;
    if (!writable || !configurable) continue;
    Object.defineProperty(prototype, key, {
      // The field `value` keeps the original reachable, so that it is frozen too.
      get: Object.assign(() => value, { value }),
      set(this: object, own: unknown): void {
        if (this === prototype) throw new TypeError(`Cannot assign to read only property '${String(key)}'`);
        Object.defineProperty(this, key, { value: own, writable: true, enumerable: true, configurable: true });
      },
    });
  }
}
