/**
 * Creates a local proxy for an object of the other side. It has the same members, and each access is a request to the other side.
 */
import type { DescribedObject, ImportedObjects } from './remote-references.ts';

const { defineProperty, getOwnPropertyDescriptor, getOwnPropertyNames, getPrototypeOf } = Object;

export function createRemoteProxy(
  id: number,
  { name, methods, fields, posted = [] }: DescribedObject,
  importedObjects: ImportedObjects,
): object {
  const isLiteral = name === '';
  const proxy: object = isLiteral ? {} : Object.create(prototypeOf(name));
  const prefetcher = new Prefetcher(() => importedObjects.post(id, 'next', true, []));
  for (const method of methods) {
    const callKind = posted.includes(method) ? 'post' : 'callMethod';
    const methods = {
      [method](this: unknown, ...args: unknown[]) {
        return importedObjects[callKind](id, method, this === proxy, args);
      },
    };
    const value = posted.includes('next')
      ? { ...methods, next: () => prefetcher.next(), '@@asyncIterator': returnThis }[method]
      : methods[method];
    defineProperty(proxy, symbolNamed(method), { value, enumerable: isLiteral, configurable: true, writable: true });
  }
  for (const field of fields)
    defineProperty(proxy, field, { get: () => importedObjects.field(id, field), enumerable: true, configurable: true });
  return proxy;
}

/** Requests several items of a remote iterator in advance, because each request is slow. */
class Prefetcher {
  readonly #request: () => Promise<unknown>;
  readonly #requested: Promise<unknown>[] = [];
  #count = 2;

  constructor(request: () => Promise<unknown>) {
    this.#request = request;
  }

  /** Returns a new promise, so that an error that the caller ignores is still an unhandled rejection. */
  async next(): Promise<unknown> {
    if (this.#requested.length === 0) {
      this.#count = Math.min(2 * this.#count, maxPrefetched);
      for (let i = 0; i < this.#count; i += 1) this.#requested.push(this.#request());
      // The caller may leave its loop early. It cannot handle the error of an item that it never requested.
      for (const item of this.#requested) item.catch(() => {});
    }
    return this.#requested.shift();
  }
}

const maxPrefetched = 64;

function returnThis(this: unknown): unknown {
  return this;
}

/** Returns the names of an object's methods and fields, including those of its class. */
export function memberNames(object: object): DescribedObject {
  const methods = new Set<string>();
  const fields = new Set<string>();
  for (let each = object; each !== null && each !== Object.prototype; each = getPrototypeOf(each)) {
    const symbols = [...namedSymbols.keys()].filter((name) => Object.hasOwn(each, symbolNamed(name)));
    for (const name of [...getOwnPropertyNames(each), ...symbols]) {
      if (name === 'constructor' || name === '__proto__' || methods.has(name) || fields.has(name)) continue;
      const isMethod = typeof getOwnPropertyDescriptor(each, symbolNamed(name))?.value === 'function';
      (isMethod ? methods : fields).add(name);
    }
  }
  return { name: classOf(object), methods: [...methods], fields: [...fields] };
}

/** Returns whether the object has only data fields: no class, methods or getters. */
export function isPlainObject(object: object): boolean {
  const prototype = getPrototypeOf(object);
  if (prototype !== Object.prototype && prototype !== null) return false;
  if (Object.getOwnPropertySymbols(object).length > 0) return false;
  return getOwnPropertyNames(object).every((name) => {
    const property = getOwnPropertyDescriptor(object, name);
    return property?.enumerable === true && 'value' in property && typeof property.value !== 'function';
  });
}

const namedSymbols: ReadonlyMap<string, symbol> = new Map<string, symbol>([
  ['@@asyncIterator', Symbol.asyncIterator],
  ['@@iterator', Symbol.iterator],
]);

/** Returns the symbol for a name such as `@@iterator`, otherwise the name itself. */
export const symbolNamed = (name: string): PropertyKey => namedSymbols.get(name) ?? name;

function classOf(object: object): string {
  const prototype = getPrototypeOf(object);
  if (prototype === Object.prototype || prototype === null) return '';
  const name: unknown = prototype.constructor?.name;
  return typeof name === 'string' && /^[\w$]{1,100}$/.test(name) ? name : 'Object';
}

const prototypes = new Map<string, object>();

/** Returns one prototype per class name, so that objects of the same class have the same prototype. */
function prototypeOf(name: string): object {
  const known = prototypes.get(name);
  if (known) return known;
  const { prototype } = defineProperty(class {}, 'name', { value: name });
  prototypes.set(name, prototype);
  return prototype;
}
