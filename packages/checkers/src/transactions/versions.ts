/**
 * The versions of one key, and the transactions that wrote, read and replaced each one. For a list, the longest read
 * shows their order. For a register, only this is known: the initial value is first, and a transaction that read `a`
 * and wrote `b` put `b` directly after `a`.
 */
import { identity } from '../identity.ts';
import { isSame } from './own-accesses.ts';

interface Write {
  readonly transaction: number;
  /** Whether the same transaction wrote the key again later. */
  isIntermediate: boolean;
}

export interface Read {
  readonly transaction: number;
  readonly value: unknown;
  /** Whether this is the transaction's first access to the key, so that it shows the value of another transaction. */
  readonly isExternal: boolean;
}

/** All accesses to one key. */
export interface KeyAccesses {
  readonly name: string;
  /** The write of each value. Values are compared by identity. */
  readonly writes: Map<unknown, Write>;
  readonly reads: Read[];
  /** The longest read of a list. */
  longest: readonly unknown[];
}

export interface Version {
  /** The transaction that wrote the version. `undefined` for the initial version, or if that transaction did not take effect. */
  readonly writer: number | undefined;
  readonly readers: readonly number[];
  /** The transactions that wrote the next version. Several if their order is unknown. */
  readonly followers: readonly number[];
}

/** Returns the versions of a list. */
export function listVersions(key: KeyAccesses, isCommitted: (transaction: number) => boolean): Version[] {
  const writerOf = (element: unknown): number | undefined => {
    const writer = key.writes.get(identity(element))?.transaction;
    return writer !== undefined && isCommitted(writer) ? writer : undefined;
  };
  const writers = key.longest.map(writerOf);
  const shown = new Set(key.longest.map(identity));
  const unread = [...key.writes].flatMap(([value, { transaction }]) =>
    shown.has(value as never) || !isCommitted(transaction) ? [] : [transaction],
  );
  const readers: number[][] = Array.from({ length: writers.length + 1 }, () => []);
  for (const { transaction, value, isExternal } of key.reads)
    if (isExternal && isBeginning(value as unknown[], key.longest))
      readers[(value as unknown[]).length]?.push(transaction);
  return readers.map((readersHere, at) => {
    const next = writers[at];
    const followers = at === writers.length ? [...new Set(unread)] : next === undefined ? [] : [next];
    return { writer: at === 0 ? undefined : writers[at - 1], readers: readersHere, followers };
  });
}

export function isBeginning(list: readonly unknown[], longer: readonly unknown[]): boolean {
  return list.length <= longer.length && list.every((element, at) => isSame(element, longer[at]));
}

export function registerVersions(key: KeyAccesses, isCommitted: (transaction: number) => boolean): Version[] {
  const readers = new Map<unknown, number[]>();
  const valueReadBy = new Map<number, unknown>();
  for (const { transaction, value, isExternal } of key.reads) {
    if (!isExternal) continue;
    const version = identity(value);
    valueReadBy.set(transaction, version);
    const known = readers.get(version);
    if (known === undefined) readers.set(version, [transaction]);
    else known.push(transaction);
  }
  const followers = new Map<unknown, Set<number>>();
  for (const { transaction } of key.writes.values()) {
    if (!isCommitted(transaction)) continue;
    const replaced = valueReadBy.get(transaction) ?? null;
    const known = followers.get(replaced);
    if (known === undefined) followers.set(replaced, new Set([transaction]));
    else known.add(transaction);
  }
  const written = [...key.writes].filter(([, { transaction }]) => isCommitted(transaction));
  return [[null, undefined] as const, ...written].map(([value, write]) => ({
    writer: write?.transaction,
    readers: readers.get(value) ?? [],
    followers: write?.isIntermediate ? [write.transaction] : [...(followers.get(value) ?? [])],
  }));
}

/**
 * Returns whether the order of a register's versions is unknown, because several transactions wrote the register
 * without first reading the value of another one.
 */
export function isOrderUnknown([initial]: readonly Version[]): boolean {
  return initial !== undefined && initial.followers.length > 1;
}
