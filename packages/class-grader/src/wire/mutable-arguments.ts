/**
 * Synchronizes data that was passed as a copy and may still change, such as an array that its caller keeps using, or a counter.
 * Each message contains the changes. Only the most recently passed objects are synchronized.
 */

import type { TransferredValue } from './remote-references.ts';
import { ProtocolViolation } from './shared-data.ts';
import type { ValueTransfer } from './value-transfer.ts';

export type Change = readonly [which: number, value: TransferredValue];

interface Entry {
  number: number;
  data: object;
  /** The object's content in the last message, as JSON. Empty if the next message must contain it again. */
  previous: string;
  /** Whether the sandbox has changed its copy of the judge's data. The judge restores the copy when it passes the data again. */
  needsRestore?: boolean;
  isOwn: boolean;
}

const maxEntries = 4;
/** Data with more than this number of characters of JSON is passed as a copy and never synchronized. */
const maxTextLength = 2_000;

const { stringify } = JSON;

export class MutableArguments {
  readonly #transfer: ValueTransfer;
  readonly #isJudge: boolean;
  #entries: Entry[] = [];
  #count = 0;

  /** If the sandbox changes data of the judge, the judge ignores the change, except for counters. */
  constructor(transfer: ValueTransfer, isJudge: boolean) {
    this.#transfer = transfer;
    this.#isJudge = isJudge;
  }

  encode(value: unknown): TransferredValue {
    const known = this.#entries.find(({ data }) => data === value);
    if (known?.needsRestore) Object.assign(known, { previous: '', needsRestore: false });
    if (known) return ['same', known.number];
    const encoded = typeof value === 'object' && value !== null ? this.#encodeData(value) : undefined;
    if (encoded === undefined || !isChangeable(value, encoded)) return this.#transfer.encode(value);
    const previous = stringify(encoded);
    if (previous.length > maxTextLength) return encoded;
    this.#addEntry(value as object, previous, true);
    return ['shared', encoded];
  }

  decode(encoded: unknown): unknown {
    const [kind, first] = Array.isArray(encoded) ? (encoded as unknown[]) : [];
    if (kind === 'same') return this.#entry(first).data;
    if (kind !== 'shared') return this.#transfer.decode(encoded);
    const value = this.#transfer.decodeData(first);
    if (!isChangeable(value, first)) throw new ProtocolViolation('it shared a value that is not plain data');
    this.#addEntry(value as object, stringify(first), false);
    return value;
  }

  /** Returns the changes since the last message. */
  changes(): Change[] {
    return this.#entries.flatMap((entry) => {
      const encoded = this.#encodeData(entry.data);
      if (encoded === undefined) return [];
      const current = stringify(encoded);
      if (current === entry.previous) return [];
      entry.previous = current;
      return [[entry.number, encoded] as const];
    });
  }

  applyChanges(changes: readonly unknown[]): void {
    for (const change of changes) {
      const [number, encoded] = Array.isArray(change) ? (change as unknown[]) : [];
      const entry = this.#entry(number);
      const isFixed = this.#isJudge && entry.isOwn && !(entry.data instanceof Int32Array);
      if (isFixed) entry.needsRestore = true;
      else {
        entry.previous = stringify(encoded);
        copyInto(entry.data, this.#transfer.decodeData(encoded));
      }
    }
  }

  #encodeData(value: object): TransferredValue | undefined {
    try {
      return this.#transfer.encodeData(value);
    } catch {
      // The object contains more than plain data, so it is not synchronized.
      return undefined;
    }
  }

  /**
   * Starts to synchronize an object, and stops with the oldest one if there are too many. Both sides choose the same objects,
   * because they process them in the same order.
   */
  #addEntry(data: object, previous: string, isOwn: boolean): void {
    this.#count += 1;
    this.#entries.push({ number: this.#count, data, previous, isOwn });
    if (this.#entries.length > maxEntries) this.#entries.shift();
  }

  #entry(number: unknown): Entry {
    const found = this.#entries.find((entry) => entry.number === number);
    if (!found) throw new ProtocolViolation('it referred to unknown shared data');
    return found;
  }
}

const kinds = ['list', 'data', 'integers'];

const isChangeable = (value: unknown, encoded: unknown): boolean =>
  Array.isArray(encoded) && kinds.includes(encoded[0]) && !Object.isFrozen(value);

/** Copies the content of `other` into `object`. The object and its nested objects keep their identity. */
function copyInto(object: object, other: unknown): void {
  if (Array.isArray(object) && Array.isArray(other)) copyList(object, other);
  else if (object instanceof Int32Array && other instanceof Int32Array && object.length === other.length)
    object.set(other);
  else if (isFields(object) && isFields(other)) copyFields(object, other);
  else throw new ProtocolViolation('it changed the type of shared data');
}

function copyList(list: unknown[], other: readonly unknown[]): void {
  list.length = Math.min(list.length, other.length);
  for (const [i, item] of other.entries()) list[i] = appendedItems(list[i], item);
}

function copyFields(fields: Record<string, unknown>, other: Record<string, unknown>): void {
  for (const key of Object.keys(fields)) if (!Object.hasOwn(other, key)) delete fields[key];
  for (const [key, current] of Object.entries(other)) {
    // An inherited field, such as `__proto__`, belongs to all objects of this process.
    const value = Object.hasOwn(fields, key) ? appendedItems(fields[key], current) : current;
    Object.defineProperty(fields, key, { value, writable: true, enumerable: true, configurable: true });
  }
}

/** Returns the updated old value, or the new value if their types differ. */
function appendedItems(previous: unknown, current: unknown): unknown {
  const areLists = Array.isArray(previous) && Array.isArray(current);
  if (!areLists && !(isFields(previous) && isFields(current))) return current;
  copyInto(previous as object, current);
  return previous;
}

const isFields = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value) && !(value instanceof Int32Array);
