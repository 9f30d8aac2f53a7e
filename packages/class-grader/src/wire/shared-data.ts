/**
 * Keeps data equal in judge and sandbox. Sends only what changed since the last message. Objects keep their identity, as in a
 * single process. For an instance of a class, the judge gets an object with the same fields that is not plain data either. So
 * the suite decides whether a value is allowed, as it does in `weekend grade`.
 */
import { maxDepth } from '@weekend/runner/isolation/sandbox-limits';
import { ChangeReader } from './change-reader.ts';
import { type EncodedValue, encodeNumber, type ObjectChange, ProtocolViolation } from './encoded-value.ts';
import { contentOf, type Fields, hole, isObject, itemOf, ObjectTable, type SharedObject } from './object-table.ts';

export { type ObjectChange, ProtocolViolation } from './encoded-value.ts';

/** The value contains itself, or is too deep or too large. */
export class NotPlain extends Error {
  override name = 'NotPlain';
}

/** A getter can return a new instance with the same getter, so getters are read only to this depth. */
const maxGetterDepth = 2;

const { is, keys, isExtensible, isFrozen, getPrototypeOf, getOwnPropertyDescriptor } = Object;

export class SharedData {
  readonly table: ObjectTable;
  readonly #reader: ChangeReader;
  readonly #maxObjects: number;
  #nextId: number;
  #writes: ObjectChange[] = [];
  #getterDepth = 0;

  /** `first`: 0 for the judge and 1 for the sandbox. `maxObjects`: the maximum number of changes in one message. */
  constructor(first: 0 | 1, maxObjects: number) {
    this.table = new ObjectTable(first === 0);
    this.#reader = new ChangeReader(this.table);
    this.#nextId = first;
    this.#maxObjects = maxObjects;
  }

  get size(): number {
    return this.table.byId.size;
  }

  /** Returns a marker for `applyChanges`: of our objects, the other side may change only those sent after this call. */
  generation(): number {
    return this.table.visitNumber + 1;
  }

  /** Encodes the values. Adds all changes that the other side does not know yet to `writes`. */
  encode(values: readonly unknown[], writes: ObjectChange[]): EncodedValue[] {
    this.table.visitNumber += 1;
    this.#writes = writes;
    this.#getterDepth = 0;
    return this.#encodeAll(values, 0, 0);
  }

  /** Applies the changes that the other side sent. Throws a `ProtocolViolation` if they are invalid or create a cycle. */
  applyChanges(writes: readonly ObjectChange[], generation: number): void {
    if (!Array.isArray(writes) || writes.length > this.#maxObjects)
      throw new ProtocolViolation('it sent too many changes');
    this.#reader.apply(writes, generation);
  }

  decode(encoded: unknown): unknown {
    return this.#reader.decode(encoded);
  }

  #encodeAll(values: readonly unknown[], from: number, depth: number): EncodedValue[] {
    const encoded: EncodedValue[] = [];
    for (let i = from; i < values.length; i++) encoded.push(this.#encode(values[i], depth));
    return encoded;
  }

  #encode(value: unknown, depth: number): EncodedValue {
    if (typeof value === 'string' || typeof value === 'boolean' || value === null) return value;
    if (typeof value === 'number') return encodeNumber(value);
    if (typeof value === 'object') return [this.#visit(value, depth).id];
    if (value === undefined) return [];
    if (value === hole) return ['hole'];
    if (typeof value === 'bigint') return ['bigint', `${value}`];
    const { opaqueHandles, opaqueValues, isJudge } = this.table;
    if (isJudge && !opaqueHandles.has(value)) throw new NotPlain();
    const handle = opaqueHandles.get(value) ?? opaqueValues.push(value) - 1;
    opaqueHandles.set(value, handle);
    return [typeof value === 'symbol' ? 'symbol' : 'function', handle];
  }

  #visit(object: object, depth: number): SharedObject {
    const { table } = this;
    const shared = table.byObject.get(object);
    if (shared?.lastVisit === table.visitNumber) {
      if (shared.isBeingVisited) throw new NotPlain();
      return shared;
    }
    if (depth > maxDepth || this.#writes.length > this.#maxObjects) throw new NotPlain();
    const visited = shared ?? this.table.add((this.#nextId += 2), object);
    visited.lastVisit = table.visitNumber;
    visited.isBeingVisited = true;
    if (!shared) this.#writes.push(this.#create(visited, depth + 1));
    else if (shared.isList) this.#updateList(shared, object as unknown[], depth + 1);
    // Finds `nextIndex = []; nextIndex[peer] = 1`. Looking for such fields in long lists would be too slow.
    if (visited.isList && visited.previousItems.length === 0 && keys(object).length > 0) visited.isList = false;
    if (!visited.isList && (shared || Array.isArray(object))) this.#updateObject(visited, object as Fields, depth + 1);
    if (!visited.isFrozen && !isExtensible(object) && isFrozen(object)) {
      visited.isFrozen = true;
      this.#writes.push([visited.id, 'freeze']);
    }
    visited.isBeingVisited = false;
    return visited;
  }

  #create({ id, object, previousItems, isList }: SharedObject, depth: number): ObjectChange {
    const parts = this.#encodeAll(previousItems, 0, depth);
    if (isList) return [id, 'list', parts];
    if (object instanceof Date) return [id, 'date', parts, encodeNumber(object.getTime())];
    const prototype = getPrototypeOf(object);
    if (prototype !== Object.prototype && prototype !== null)
      return [id, 'instance', parts, this.#encodeInherited(object, depth)];
    if (this.table.isJudge) return [id, 'object', parts];
    const getters = keys(object).filter((key) => getOwnPropertyDescriptor(object, key)?.get);
    const hasSymbol = Object.getOwnPropertySymbols(object).length > 0;
    return getters.length > 0 || hasSymbol ? [id, 'special', parts, getters, hasSymbol] : [id, 'object', parts];
  }

  #encodeInherited(object: object, depth: number): EncodedValue[] {
    if (this.#getterDepth === maxGetterDepth) return [];
    this.#getterDepth += 1;
    const parts = inheritedValues(object)
      .filter(([, value]) => !(isObject(value) && this.table.byObject.get(value)?.isBeingVisited))
      .flatMap(([key, value]) => [key, this.#encode(value, depth)]);
    this.#getterDepth -= 1;
    return parts;
  }

  #updateList(shared: SharedObject, list: readonly unknown[], depth: number): void {
    const { previousItems } = shared;
    const common = Math.min(previousItems.length, list.length);
    let from = 0;
    for (; from < common; from++) {
      const item = itemOf(list, from);
      if (!isSame(previousItems[from], item)) break;
      if (isObject(item)) this.#visit(item, depth);
    }
    if (from === previousItems.length && from === list.length) return;
    shared.previousItems = contentOf(shared);
    this.#writes.push([shared.id, 'tail', from, this.#encodeAll(shared.previousItems, from, depth)]);
  }

  #updateObject(shared: SharedObject, object: Fields, depth: number): void {
    const { previousItems } = shared;
    const names = keys(object);
    let fields: EncodedValue[] | undefined;
    let i = 0;
    // Fast path: usually the object has the same fields in the same order as before.
    for (; i < names.length && previousItems[2 * i] === names[i]; i++) {
      const key = names[i] as string;
      const value = object[key];
      if (!isSame(previousItems[2 * i + 1], value)) {
        fields ??= [];
        fields.push(key, this.#encode(value, depth));
        previousItems[2 * i + 1] = value;
      } else if (isObject(value)) this.#visit(value, depth);
    }
    if (i < names.length || 2 * i < previousItems.length) this.#replaceFields(shared, 2 * i, fields ?? [], depth);
    else if (fields) this.#writes.push([shared.id, 'fields', fields, []]);
  }

  /** Removes the fields from position `from` on and sends the current ones, so that both sides have the same order. */
  #replaceFields(shared: SharedObject, from: number, changed: readonly EncodedValue[], depth: number): void {
    const gone = shared.previousItems.filter((_part, i) => i >= from && i % 2 === 0) as string[];
    shared.previousItems = contentOf(shared);
    this.#writes.push([shared.id, 'fields', changed.concat(this.#encodeAll(shared.previousItems, from, depth)), gone]);
  }
}

/** Compares two values. `NaN` equals itself. */
const isSame = (first: unknown, second: unknown): boolean => first === second || is(first, second);

/** Returns the values that an object gets from its prototypes, without methods. */
function inheritedValues(object: object): [key: string, value: unknown][] {
  const values: [string, unknown][] = [];
  for (let each = getPrototypeOf(object); each !== null && each !== Object.prototype; each = getPrototypeOf(each))
    for (const key of Object.getOwnPropertyNames(each))
      try {
        const value = (object as Fields)[key];
        if (typeof value !== 'function') values.push([key, value]);
      } catch {
        // A getter that throws has no value.
      }
  return values;
}
