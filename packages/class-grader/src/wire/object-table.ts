/** The objects that judge and sandbox both know, by id. The judge assigns even ids, and the sandbox odd ones. */

export interface SharedObject {
  readonly id: number;
  readonly object: object;
  /** The content that the other side knows: the items of a list, or the keys and values of an object. */
  previousItems: unknown[];
  /** False for an object, and for an array that got named fields while it was empty. */
  isList: boolean;
  isFrozen: boolean;
  /** The number of the last traversal that visited this object. */
  lastVisit: number;
  isBeingVisited: boolean;
  /** The number of the received message that created this object, or 0 if it was created on this side. */
  createdAt: number;
}

export type Fields = Record<string, unknown>;

/** Represents a missing item of a list in `previousItems`. */
export const hole: unique symbol = Symbol('hole');

export class ObjectTable {
  readonly isJudge: boolean;
  byObject = new Map<object, SharedObject>();
  byId = new Map<number, SharedObject>();
  /** The functions and symbols of the sandbox. The judge has a placeholder for each. */
  readonly opaqueValues: unknown[] = [];
  readonly opaqueHandles = new Map<unknown, number>();
  visitNumber = 0;
  #lastCleanUp = 0;

  constructor(isJudge: boolean) {
    this.isJudge = isJudge;
  }

  add(id: number, object: object): SharedObject {
    const isList = Array.isArray(object);
    const shared = {
      id,
      object,
      previousItems: contentOf({ object, isList }),
      isList,
      isFrozen: false,
      lastVisit: this.visitNumber,
      isBeingVisited: false,
      createdAt: 0,
    };
    this.byObject.set(object, shared);
    this.byId.set(id, shared);
    return shared;
  }

  /** Returns the ids of the objects of the latest calls, with their parts. */
  recentIds(): number[] {
    const since = (this.#lastCleanUp + this.visitNumber) / 2;
    const recent = new Set<SharedObject>();
    for (const shared of this.byId.values()) if (shared.lastVisit >= since) recent.add(shared);
    for (const { previousItems } of recent)
      for (const part of previousItems) {
        const shared = isObject(part) && this.byObject.get(part);
        if (shared && shared.lastVisit < since) recent.add(shared);
      }
    return Array.from(recent, ({ id }) => id);
  }

  /** Forgets all other objects. Both sides must do this after the same message. */
  keepOnly(ids: readonly number[]): void {
    const { byId } = this;
    this.byId = new Map();
    this.byObject = new Map();
    for (const id of ids) {
      const shared = byId.get(id) as SharedObject;
      this.byId.set(id, shared);
      this.byObject.set(shared.object, shared);
    }
    this.#lastCleanUp = this.visitNumber;
  }
}

export const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null;

export function itemOf(list: readonly unknown[], index: number): unknown {
  const item = list[index];
  return item !== undefined || index in list ? item : hole;
}

/** Returns the items of a list, or the keys and values of an object. */
export function contentOf({ object, isList }: Pick<SharedObject, 'object' | 'isList'>): unknown[] {
  const parts: unknown[] = [];
  if (isList) for (let i = 0, list = object as unknown[]; i < list.length; i++) parts.push(itemOf(list, i));
  // `Object.keys` is faster here than `for … in`, which V8 compiles repeatedly for objects with different fields.
  else for (const key of Object.keys(object)) parts.push(key, (object as Fields)[key]);
  return parts;
}
