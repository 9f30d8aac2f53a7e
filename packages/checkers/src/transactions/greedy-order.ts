/**
 * Searches for a serial order of register transactions that also keeps real time, without backtracking. Takes linear time for a
 * limited number of clients. Even if it finds no order, an order may exist.
 */
import { identity } from '../identity.ts';
import { visitReads } from './own-accesses.ts';
import type { Transaction } from './transaction.ts';

interface Register {
  current: unknown;
  /**
   * For each version: the number of transactions that read it and are not placed yet (`left`), and when the last of all
   * its readers began (`lastCall`).
   */
  readonly readers: Map<unknown, { left: number; lastCall: number }>;
  /** The transactions that write to this register, sorted by their end. Those before `nextWriter` are already placed. */
  readonly writers: Item[];
  nextWriter: number;
}

interface Item {
  readonly call: number;
  readonly end: number;
  readonly reads: ReadonlyMap<Register, unknown>;
  readonly writes: ReadonlyMap<Register, unknown>;
  isPlaced: boolean;
}

/** Returns whether the search finds an order. `transactions` must contain only committed transactions. */
export function hasGreedyOrder(transactions: readonly Transaction[]): boolean {
  const items = toItems(transactions);
  const byCall = items.toSorted((a, b) => a.call - b.call);
  const byEnd = items.toSorted((a, b) => a.end - b.end);
  const candidates = new Set<Item>();
  let calledCount = 0;
  for (const nextToEnd of byEnd) {
    while (!nextToEnd.isPlaced) {
      for (; calledCount < byCall.length && (byCall[calledCount] as Item).call <= nextToEnd.end; calledCount++)
        candidates.add(byCall[calledCount] as Item);
      const next = choose(candidates);
      if (next === undefined) return false;
      candidates.delete(next);
      addToOrder(next);
    }
  }
  return true;
}

function toItems(transactions: readonly Transaction[]): Item[] {
  const registers = new Map<string, Register>();
  const registerOf = (key: string): Register => {
    let register = registers.get(key);
    if (register === undefined)
      registers.set(key, (register = { current: null, readers: new Map(), writers: [], nextWriter: 0 }));
    return register;
  };
  const items = transactions.map((transaction): Item => {
    const { call, end, accesses } = transaction;
    const reads = new Map<Register, unknown>();
    const writes = new Map<Register, unknown>();
    visitReads(transaction, 'rw-register', ({ key, value }, kind) => {
      if (kind === 'external') reads.set(registerOf(key), identity(value));
    });
    for (const { kind, key, value } of accesses) if (kind === 'write') writes.set(registerOf(key), identity(value));
    return { call, end, reads, writes, isPlaced: false };
  });
  for (const item of items) {
    for (const [{ readers }, version] of item.reads) {
      const { left, lastCall } = readers.get(version) ?? { left: 0, lastCall: Number.NEGATIVE_INFINITY };
      readers.set(version, { left: left + 1, lastCall: Math.max(lastCall, item.call) });
    }
    for (const [{ writers }] of item.writes) writers.push(item);
  }
  for (const { writers } of registers.values()) writers.sort((a, b) => a.end - b.end);
  return items;
}

/**
 * Returns a read-only transaction that can come next, because it blocks no others. If there is none, returns the one
 * that ended first among the transactions that can come next.
 */
function choose(candidates: ReadonlySet<Item>): Item | undefined {
  let best: Item | undefined;
  for (const item of candidates) {
    if (best !== undefined && item.end >= best.end && item.writes.size > 0) continue;
    if (!canBeNext(item)) continue;
    if (item.writes.size === 0) return item;
    best = item;
  }
  return best;
}

function canBeNext(item: Item): boolean {
  for (const [register, version] of item.reads) if (register.current !== version) return false;
  for (const [register, version] of item.writes) {
    const readersLeft = register.readers.get(register.current)?.left ?? 0;
    if (readersLeft > (item.reads.has(register) ? 1 : 0)) return false;
    // If another write ended before a reader of this version began, that write must be placed first. Otherwise, it
    // would replace this version before the read.
    const lastCall = register.readers.get(version)?.lastCall ?? Number.NEGATIVE_INFINITY;
    const other = nextOtherWriter(register, item);
    if (other !== undefined && other.end < lastCall) return false;
  }
  return true;
}

function nextOtherWriter(register: Register, item: Item): Item | undefined {
  const { writers } = register;
  while (writers[register.nextWriter]?.isPlaced) register.nextWriter++;
  let at = register.nextWriter;
  while (writers[at]?.isPlaced || writers[at] === item) at++;
  return writers[at];
}

function addToOrder(item: Item): void {
  item.isPlaced = true;
  for (const [{ readers }, version] of item.reads) {
    const readersHere = readers.get(version);
    if (readersHere !== undefined) readersHere.left--;
  }
  for (const [register, version] of item.writes) register.current = version;
}
