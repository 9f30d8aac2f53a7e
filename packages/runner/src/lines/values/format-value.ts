/** Formats a value in a few characters. Reads only data properties, so that it runs none of the student's code. */

/** A string keeps this many characters, also at the end of an object. */
const minLength = 8;

/** Returns the value of a data property, or `missing` for a getter. */
export function readField(object: object, key: PropertyKey, missing: unknown): unknown {
  const field = Object.getOwnPropertyDescriptor(object, key);
  return field && !('value' in field) ? missing : field?.value;
}

const getter = Symbol('getter');
const typedArray: object = Object.getPrototypeOf(Uint8Array.prototype);

/** `…` stands for each part that does not fit into about `room` characters. */
export const formatValue = (value: unknown, room: number): string => escapeInvisible(format(value, room));

/** Replaces the characters that control a terminal or the direction of a text, and others that cannot be seen. */
export const escapeInvisible = (text: string): string =>
  text.replace(/[\p{C}\p{Zl}\p{Zp}]|[^\S ]/gu, (character) => `\\u{${character.codePointAt(0)?.toString(16)}}`);

function format(value: unknown, room: number): string {
  if (typeof value === 'string')
    return JSON.stringify(
      value.length > Math.max(room, minLength) ? `${value.slice(0, Math.max(room, minLength))}…` : value,
    );
  if (typeof value === 'number') return String(value).replace(/(\.0*\d{4})\d+/, '$1…');
  if (typeof value === 'bigint') return `${String(value).replace(/(\d{40})\d+/, '$1…')}n`;
  if (typeof value === 'function') return '[Function]';
  if (typeof value === 'symbol') return value === getter ? '[Getter]' : '[Symbol]';
  if (typeof value !== 'object' || value === null) return String(value);
  return formatObject(value, room);
}

function formatObject(value: object, room: number): string {
  const length = lengthOf(value);
  if (length !== undefined) return formatList(value, length, room);
  if (value instanceof Promise) return '[Promise]';
  if (value instanceof Set || value instanceof Map) return formatCollection(value, room);
  const keys = keysOf(value);
  if (!keys) return '{…}';
  const entry = (i: number, left: number, key = keys[i] ?? ''): string =>
    `${key.length > room ? '…' : key}: ${format(readField(value, key, getter), left - key.length)}`;
  const fields = join(keys.length, room, entry);
  // An instance of a class, such as an error or a date, can have content that its keys do not show.
  const isPlain = [Object.prototype, null].includes(Object.getPrototypeOf(value));
  return isPlain || /…( \+\d+)?$/.test(fields) ? `{${fields}}` : `{${fields && `${fields}, `}…}`;
}

function formatList(list: object, length: number, room: number): string {
  // A log has no entries at the positions that its snapshot covers.
  const start = length === 0 || Object.hasOwn(list, 0) ? 0 : Number(keysOf(list)?.[0]);
  if (Number.isNaN(start)) return '[…]';
  const items = join(length - start, room, (i, left) => format(readField(list, start + i, getter), left));
  return start === 0 ? `[${items}]` : `[<${start} empty>, ${items}]`;
}

/** Listing the keys of a large table takes milliseconds, so this happens only once for each. */
const maxKeys = 1000;
const largeObjects = new WeakSet<object>();

function keysOf(value: object): string[] | undefined {
  if (largeObjects.has(value)) return undefined;
  const keys = Object.keys(value);
  if (keys.length > maxKeys) largeObjects.add(value);
  return keys;
}

/** No message has more fields. */
const maxMessageFields = 8;

/** Returns whether an object is something like the state, the world or a store, which most functions pass on. */
export function isMachinery(value: object): boolean {
  if (lengthOf(value) !== undefined || value instanceof Set || value instanceof Map) return false;
  const keys = keysOf(value);
  if (!keys || keys.length > maxMessageFields || Object.getPrototypeOf(value) !== Object.prototype) return true;
  return keys.some((key) => typeof readField(value, key, undefined) === 'function');
}

export function isTail(value: object): boolean {
  const keys = lengthOf(value) === undefined ? keysOf(value) : undefined;
  return keys?.length === 2 && keys.join() === 'from,items';
}

/** Returns the number of items of an array or a typed array. */
function lengthOf(value: unknown): number | undefined {
  if (Array.isArray(value)) return value.length;
  return ArrayBuffer.isView(value) && !(value instanceof DataView)
    ? Reflect.get(typedArray, 'length', value)
    : undefined;
}

function formatCollection(value: object, room: number): string {
  const [name, { prototype: methods }] = value instanceof Set ? ['Set', Set] : ['Map', Map];
  try {
    const items: Iterator<unknown> = Reflect.apply(methods[Symbol.iterator], value, []);
    const item = (_: number, left: number): string => format(items.next().value, left);
    return `${name} {${join(Reflect.get(methods, 'size', value), room, item)}}`;
  } catch (error) {
    // `Object.create(Set.prototype)` is no set.
    if (error instanceof TypeError) return '{…}';
    throw error;
  }
}

function join(count: number, room: number, formatItem: (index: number, room: number) => string): string {
  let text = '';
  for (let i = 0; i < count; i++) {
    const left = room - text.length - 4;
    if (left < (i === 0 ? 4 : text.length / i)) return i === 0 ? '…' : `${text}, … +${count - i}`;
    text += `${i === 0 ? '' : ', '}${formatItem(i, left)}`;
  }
  return text;
}
