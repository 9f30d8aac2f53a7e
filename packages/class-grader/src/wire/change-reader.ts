/** Validates and applies the changes to shared objects that the other side sent. */
import { type ObjectChange, ProtocolViolation } from './encoded-value.ts';
import { contentOf, type Fields, isObject, maxDepth, type ObjectTable, type SharedObject } from './object-table.ts';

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
      const shared = kind === 'tail' || kind === 'fields' ? this.#change(write, generation) : this.#create(write);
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
    if (typeof first === 'string') return first === 'opaque' ? this.#opaque(encoded[1]) : Number(first);
    const shared = this.#table.byId.get(first as number);
    if (!shared) throw new ProtocolViolation('it referred to an unknown object');
    if (shared.createdAt !== this.#messageNumber) this.#suspects.push(shared);
    return shared.object;
  }

  #opaque(handle: unknown): unknown {
    if (!isIndex(handle, maxOpaqueValues)) throw new ProtocolViolation('it created too many functions');
    const { opaqueValues, opaqueHandles } = this.#table;
    opaqueValues[handle] ??= (): void => {};
    opaqueHandles.set(opaqueValues[handle], handle);
    return opaqueValues[handle];
  }

  #create(write: readonly unknown[]): SharedObject {
    const id = write[0];
    if (!isIndex(id, Number.MAX_SAFE_INTEGER) || this.#table.byId.has(id) || !this.#isTheirs(id))
      throw new ProtocolViolation('it gave an object an id that is not available');
    // Registers the object only after its parts are decoded, so that none of its parts can refer to the object itself.
    const object = this.#build(write[1], listOf(write[2]), write[3]);
    const shared = this.#table.add(id, object, contentOf(object));
    shared.createdAt = this.#messageNumber;
    return shared;
  }

  #build(kind: unknown, parts: readonly unknown[], inherited: unknown): object {
    if (kind === 'object') return this.#setFields({}, parts);
    if (kind === 'instance') return this.#setFields(Object.create(this.#setFields({}, listOf(inherited))), parts);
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
    if (write[1] === 'tail' && Array.isArray(object) && isIndex(write[2], object.length)) {
      object.length = write[2];
      this.#append(object, listOf(write[3]));
    } else if (write[1] === 'fields' && !Array.isArray(object)) {
      for (const key of listOf(write[3])) delete (object as Fields)[key as string];
      this.#setFields(object as Fields, listOf(write[2]));
    } else throw new ProtocolViolation('it sent an invalid change');
    shared.previousItems = contentOf(object);
    return shared;
  }

  #append(list: unknown[], items: readonly unknown[]): unknown[] {
    for (let i = 0; i < items.length; i++) list.push(this.decode(items[i]));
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

function listOf(value: unknown): readonly unknown[] {
  if (!Array.isArray(value)) throw new ProtocolViolation('it changed a value that is not an array as an array');
  return value;
}

const isIndex = (value: unknown, max: number): value is number =>
  Number.isInteger(value) && (value as number) >= 0 && (value as number) <= max;
