/** The limits for values in the sandbox of `class grade`. They protect its judge. `grade` only warns about them. */

export const maxDepth = 100;
/** The maximum number of objects in the values of one call. */
export const maxObjects = 100_000;
/** The maximum number of saves, messages and timers of one call. */
export const maxEffects = 10_000;
/** The maximum size of one message between judge and sandbox. */
export const maxMessageBytes = 8 * 2 ** 20;

/** `path`: where a value contains itself, or is nested too deeply. It is missing if the value is too large or unreadable. */
interface ExceededLimit {
  path?: string;
}

/** Returns the first limit that the values of a call exceed. Each value has a name, which begins its paths. */
export function findExceededLimit(values: readonly (readonly [string, unknown])[]): ExceededLimit | undefined {
  const isOpen = new Map<object, boolean>();
  const keys: string[] = [];
  let bytes = 0;
  const visit = (key: string, value: unknown): ExceededLimit | undefined => {
    bytes += typeof value === 'string' ? value.length : bytesOfValue;
    if (bytes > maxMessageBytes || isOpen.size > maxObjects || isTooLong(value)) return {};
    if (typeof value !== 'object' || value === null || isOpen.get(value) === false) return undefined;
    if (isOpen.has(value) || keys.length > maxDepth) return { path: [...keys, key].slice(0, maxShownKeys).join('.') };
    isOpen.set(value, true);
    keys.push(key);
    const found = visitAll(Object.entries(value));
    keys.pop();
    isOpen.set(value, false);
    return found;
  };
  const visitAll = (fields: typeof values): ExceededLimit | undefined => {
    for (const [key, value] of fields) {
      const found = visit(key, value);
      if (found) return found;
    }
    return undefined;
  };
  try {
    return visitAll(values);
  } catch {
    // A getter has thrown an error, so the sandbox cannot read the value either.
    return {};
  }
}

/** Checks the length of an array before its content, because listing a huge array would fill the memory. */
const isTooLong = (value: unknown): boolean =>
  (Array.isArray(value) || ArrayBuffer.isView(value)) && Object(value).length * bytesOfValue > maxMessageBytes;

/** The approximate size of a field with a number or a reference. */
const bytesOfValue = 16;
const maxShownKeys = 8;
