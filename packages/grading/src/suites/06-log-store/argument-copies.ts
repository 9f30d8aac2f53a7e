/**
 * Copies the arguments of `save`, so that the student's code cannot change the suite's data. An object that the suite
 * passes again has the same copy, because some scenarios test a caller that reuses or changes its objects.
 */
export class ArgumentCopies {
  readonly #copies = new WeakMap<object, object>();

  /** Returns the copy of a value, after giving it the value's current content. Frozen data needs no copy. */
  update<T>(value: T, visited = new Set<object>()): T {
    if (typeof value !== 'object' || value === null || Object.isFrozen(value)) return value;
    // An object that appears twice in one argument gets two copies, as in the sandbox of `class grade`.
    const known = visited.has(value) ? undefined : this.#copies.get(value);
    const copy = known ?? (Array.isArray(value) ? [] : {});
    visited.add(value);
    this.#copies.set(value, copy);
    for (const key of Object.keys(copy)) if (!Object.hasOwn(value, key)) Reflect.deleteProperty(copy, key);
    for (const [key, part] of Object.entries(value))
      Reflect.defineProperty(copy, key, {
        value: this.update(part, visited),
        writable: true,
        enumerable: true,
        configurable: true,
      });
    if (Array.isArray(value)) Reflect.set(copy, 'length', value.length);
    return copy as T;
  }
}
