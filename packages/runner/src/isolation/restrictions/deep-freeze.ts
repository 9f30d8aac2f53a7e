/** Freezes the exports of the framework, so that a submission cannot change the grader. */

export function deepFreeze(value: unknown, visited = new Set<unknown>()): void {
  const isObject = (typeof value === 'object' && value !== null) || typeof value === 'function';
  if (!isObject || visited.has(value)) return;
  visited.add(value);
  for (const key of Reflect.ownKeys(value)) {
    const described = Object.getOwnPropertyDescriptor(value, key);
    if (described && 'value' in described) deepFreeze(described.value, visited);
  }
  // Exports of a module are always constant and cannot be frozen.
  if (!isModule(value)) Object.freeze(value);
}

const isModule = (value: object): boolean => Object.prototype.toString.call(value) === '[object Module]';
