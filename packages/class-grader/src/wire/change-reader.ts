/** Validates and applies the changes to shared objects that the other side sent. */
import { maxDepth } from '@weekend/runner/isolation/sandbox-limits';
import { type ObjectChange, ProtocolViolation } from './encoded-value.ts';
import { contentOf, type Fields, isObject, type ObjectTable, type SharedObject } from './object-table.ts';

/** With more changes than this, the depth of all new objects is checked. */
const smallWriteCount = 64;
const maxOpaqueValues = 1_000_000;

export class ChangeReader {
  readonly #table: ObjectTable;
  #messageNumber = 0;
  /** Each new cycle contains one of these: an older object that got a new parent, or a new one that changed again. */
  #suspects: SharedObject[] = [];

  constructor(table: ObjectTable) {
    this.#table = table;
  }

  apply(writes: readonly ObjectChange[], generation: number): void {
    this.#messageNumber += 1;
    this.#suspects = [];
    for (const write of writes) {
      const kind = listOf(write)[1];
      const shared =
        kind === 'tail' || kind === 'fields' || kind === 'freeze'
          ? this.#change(write, generation)
          : this.#create(write);
      if (writes.length > smallWriteCount) this.#suspects.push(shared);
    }
    if (!this.#table.isJudge || this.#suspects.length === 0) return;
    this.#table.visitNumber += 1;
    // Parents come after their parts, and the depth counts from them.
    for (const shared of this.#suspects.reverse()) this.#checkShape(shared, 0);
  }

  decode(encoded: unknown): unknown {
    if (!isObject(encoded)) return encoded;
    if (!Array.isArray(encoded)) throw new ProtocolViolation('it referred to an object without an id');
    if (encoded.length === 0) return undefined;
    const first: unknown = encoded[0];
    if (first === 'function' || first === 'symbol') return this.#opaque(first, encoded[1]);
    if (first === 'bigint') return parseBigInt(encoded[1]);
    if (typeof first === 'string') return Number(first);
    const shared = this.#table.byId.get(first as number);
    if (!shared) throw new ProtocolViolation('it referred to an unknown object');
    if (shared.createdAt !== this.#messageNumber) this.#suspects.push(shared);
    return shared.object;
  }

  #opaque(type: 'function' | 'symbol', handle: unknown): unknown {
    if (!isIndex(handle, maxOpaqueValues)) throw new ProtocolViolation('it created too many functions');
    const { opaqueValues, opaqueHandles } = this.#table;
    opaqueValues[handle] ??= type === 'symbol' ? Symbol() : (): void => {};
    opaqueHandles.set(opaqueValues[handle], handle);
    return opaqueValues[handle];
  }

  #create(write: readonly unknown[]): SharedObject {
    const id = write[0];
    if (!isIndex(id, Number.MAX_SAFE_INTEGER) || this.#table.byId.has(id) || !this.#isTheirs(id))
      throw new ProtocolViolation('it gave an object an id that is not available');
    // Registers the object only after its parts are decoded, so that none of its parts can refer to the object itself.
    const object = this.#build(write[1], listOf(write[2]), write);
    const shared = this.#table.add(id, object);
    shared.createdAt = this.#messageNumber;
    return shared;
  }

  #build(kind: unknown, parts: readonly unknown[], write: readonly unknown[]): object {
    if (kind === 'object') return this.#setFields({}, parts);
    if (kind === 'special') return makeSpecial(this.#setFields({}, parts), listOf(write[3]), write[4] === true);
    if (kind === 'date') return this.#setFields(Object(new Date(Number(this.decode(write[3])))), parts);
    if (kind === 'instance') return this.#setFields(Object.create(this.#setFields({}, listOf(write[3]))), parts);
    if (kind !== 'list') throw new ProtocolViolation('it sent an invalid change');
    return this.#append([], parts);
  }

  #change(write: readonly unknown[], generation: number): SharedObject {
    const shared = this.#table.byId.get(write[0] as number);
    // A side may always change its own objects, such as an array that a function fills and returns in each call.
    if (!shared || (shared.lastVisit < generation && !this.#isTheirs(shared.id)))
      throw new ProtocolViolation('it changed an object that is not in the current call');
    if (shared.createdAt === this.#messageNumber) this.#suspects.push(shared);
    const { object } = shared;
    if (write[1] === 'freeze') shared.isFrozen = Object.isFrozen(Object.freeze(object));
    else if (write[1] === 'tail' && Array.isArray(object) && isIndex(write[2], object.length)) {
      object.length = write[2];
      this.#append(object, listOf(write[3]));
    } else if (write[1] === 'fields') this.#changeFields(shared, listOf(write[2]), listOf(write[3]));
    else throw new ProtocolViolation('it sent an invalid change');
    shared.previousItems = contentOf(shared);
    return shared;
  }

  #changeFields(shared: SharedObject, fields: readonly unknown[], gone: readonly unknown[]): void {
    const { object } = shared;
    const maxLength = Array.isArray(object) ? object.length + fields.length : 0;
    for (const key of gone) delete (object as Fields)[key as string];
    this.#setFields(object as Fields, fields);
    if (Array.isArray(object) && object.length > maxLength) throw new ProtocolViolation('it made a list too long');
    shared.isList = false;
  }

  #append(list: unknown[], items: readonly unknown[]): unknown[] {
    for (const item of items)
      if (Array.isArray(item) && item[0] === 'hole') list.length += 1;
      else list.push(this.decode(item));
    return list;
  }

  #setFields(object: Fields, fields: readonly unknown[]): Fields {
    for (let i = 0; i < fields.length; i += 2) {
      const key = fields[i];
      if (typeof key !== 'string') throw new ProtocolViolation('it changed a field without a name');
      const value = this.decode(fields[i + 1]);
      // A normal assignment to `__proto__` would change the object's prototype.
      if (key === '__proto__')
        Object.defineProperty(object, key, { value, writable: true, enumerable: true, configurable: true });
      else object[key] = value;
    }
    return object;
  }

  #checkShape(shared: SharedObject | undefined, depth: number): void {
    if (!shared || (shared.lastVisit === this.#table.visitNumber && !shared.isBeingVisited)) return;
    if (shared.isBeingVisited || depth > maxDepth)
      throw new ProtocolViolation('its data contains a cycle, or is nested too deeply');
    shared.lastVisit = this.#table.visitNumber;
    shared.isBeingVisited = true;
    for (const part of shared.previousItems)
      if (isObject(part)) this.#checkShape(this.#table.byObject.get(part), depth + 1);
    shared.isBeingVisited = false;
  }

  #isTheirs(id: number): boolean {
    return (id % 2 === 1) === this.#table.isJudge;
  }
}

/** Turns fields into getters, which still accept the next change from the sandbox. */
function makeSpecial(object: Fields, getters: readonly unknown[], hasSymbol: boolean): object {
  for (const key of getters.map(String)) {
    let value = Object.getOwnPropertyDescriptor(object, key)?.value;
    Object.defineProperty(object, key, { get: () => value, set: (next) => (value = next) });
  }
  return hasSymbol ? Object.assign(object, { [Symbol()]: true }) : object;
}

function parseBigInt(digits: unknown): bigint {
  if (typeof digits === 'string' && /^-?\d{1,100000}$/.test(digits)) return BigInt(digits);
  throw new ProtocolViolation('it sent an invalid integer');
}

function listOf(value: unknown): readonly unknown[] {
  if (!Array.isArray(value)) throw new ProtocolViolation('it changed a value that is not an array as an array');
  return value;
}

const isIndex = (value: unknown, max: number): value is number =>
  Number.isInteger(value) && (value as number) >= 0 && (value as number) <= max;
