/** Formats a value in a few characters. Reads only data properties, so that it runs none of the student's code. */

const maxLength = 56;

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
export function formatValue(value: unknown, room: number = maxLength): string {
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
  const field = (key: PropertyKey, left: number): string => formatValue(readField(value, key, getter), left);
  const length = lengthOf(value);
  if (length !== undefined) {
    // A log has no entries at the positions that its snapshot covers.
    const start = Object.hasOwn(value, 0) ? 0 : Number(Object.keys(value)[0]) || length;
    const items = join(length - start, room, (i, left) => field(start + i, left));
    return start === 0 ? `[${items}]` : `[<${start} empty>${items && ', '}${items}]`;
  }

  const prototype: unknown = Object.getPrototypeOf(value);
  if (prototype === Promise.prototype) return '[Promise]';
  if (prototype === Set.prototype || prototype === Map.prototype) return formatCollection(value, prototype, room);
  const keys = Object.keys(value);
  const entry = (i: number, left: number, key = keys[i] ?? ''): string =>
    `${key.length > room ? '…' : key}: ${field(key, left - key.length)}`;
  return `{${join(keys.length, room, entry)}}`;
}

/** Returns the number of items of an array or a typed array. */
export function lengthOf(value: unknown): number | undefined {
  if (Array.isArray(value)) return value.length;
  return ArrayBuffer.isView(value) && !(value instanceof DataView)
    ? Reflect.get(typedArray, 'length', value)
    : undefined;
}

function formatCollection(value: object, prototype: unknown, room: number): string {
  const [name, { prototype: methods }] = prototype === Set.prototype ? ['Set', Set] : ['Map', Map];
  try {
    const items: Iterator<unknown> = Reflect.apply(methods[Symbol.iterator], value, []);
    const item = (_: number, left: number): string => formatValue(items.next().value, left);
    return `${name} {${join(Reflect.get(methods, 'size', value), room, item)}}`;
  } catch (error) {
    // `Object.create(Set.prototype)` is no set.
    if (error instanceof TypeError) return '{…}';
    throw error;
  }
}

function join(count: number, room: number, format: (index: number, room: number) => string): string {
  let text = '';
  for (let i = 0; i < count; i++) {
    const left = room - text.length - 4;
    if (left < (i === 0 ? 4 : text.length / i)) return i === 0 ? '…' : `${text}, … +${count - i}`;
    text += `${i === 0 ? '' : ', '}${format(i, left)}`;
  }
  return text;
}
