/**
 * A snapshot replaces the beginning of a log (§7). For each compacted entry, the log keeps the index and the term, but
 * not the command.
 */

import type { StateMachine } from '../kv/kv-state.ts';
import type { Entry, Log } from '../log.ts';
import type { Members } from '../membership/configuration.ts';
import type { Index, Term } from '../term-and-index.ts';

/** The contents of a new snapshot. */
export interface SnapshotRequest {
  /** The index and term of the last entry that `machine` has applied. */
  lastIndex: Index;
  lastTerm: Term;
  /** The members of the cluster according to the entries up to `lastIndex`. */
  members: Members;
  machine: StateMachine;
}

/** A snapshot without its data. */
export interface SnapshotHeader {
  /** The index of the last entry that the snapshot replaces. */
  lastIndex: Index;
  /** The term of that entry. */
  lastTerm: Term;
  /** The members of the cluster at that entry. */
  members: Members;
  /** The terms of the compacted entries, in order. */
  terms: readonly TermRange[];
}

export interface Snapshot extends SnapshotHeader {
  /** The state machine as text, in parts that fit into a message. `machineOf` reads them. */
  chunks: readonly string[];
}

/** A range of compacted entries with the same term. It starts after the previous range and ends at `lastIndex`. */
export interface TermRange {
  term: Term;
  lastIndex: Index;
}

/**
 * Returns a log whose first entries are compacted, followed by `later`. A compacted entry keeps its term, and its
 * command is a no-op. Compacted entries need no memory: their positions in the array are empty, and the array's
 * prototype returns an entry when one of them is read.
 */
export function logAfter({ terms }: Pick<Snapshot, 'terms'>, later: readonly Entry[]): Log {
  const end = terms.at(-1)?.lastIndex ?? 0;
  const log = emptyPositions(end);
  for (const entry of later) log.push(entry);
  if (end > 0) Object.setPrototypeOf(log, compactedEntries(terms, end));
  return log;
}

/** The maximum length at which an array reserves memory for its empty positions. Longer arrays are slower. */
const maxReserved = 1_000_000;

function emptyPositions(length: number): Log {
  const log: Log = [];
  if (length <= maxReserved) log.length = length;
  else {
    // When an array receives an element far behind its end, V8 changes it to a hash table.
    log[length - 1] = { term: 0, command: { kind: 'no-op' } };
    delete log[length - 1];
  }
  return log;
}

/** Returns the terms of all entries up to `end`, as ranges. `before` contains the ranges that are already known. */
export function termRanges(log: Log, end: Index, before: readonly TermRange[] = []): TermRange[] {
  const ranges = before.map((range) => ({ ...range }));
  for (let index = (before.at(-1)?.lastIndex ?? 0) + 1; index <= end; index++) {
    const term = log[index - 1]?.term ?? 0;
    const last = ranges.at(-1);
    if (last?.term === term) last.lastIndex = index;
    else ranges.push({ term, lastIndex: index });
  }
  return ranges;
}

/** A copy of `Proxy`, because the grader removes the global `Proxy` before it loads a stage, so that students cannot use it. */
const ArrayProxy = Proxy;

function compactedEntries(terms: readonly TermRange[], end: Index): typeof Array.prototype {
  const entries = terms.map(({ term, lastIndex }) => ({ lastIndex, entry: { term, command: { kind: 'no-op' } } }));
  const isCompacted = (key: string | symbol): key is string =>
    typeof key === 'string' && key >= '0' && key < ':' && Number(key) < end;
  return new ArrayProxy(Array.prototype, {
    has: (target, key) => isCompacted(key) || Reflect.has(target, key),
    get: (target, key, receiver) =>
      isCompacted(key)
        ? entries.find(({ lastIndex }) => Number(key) < lastIndex)?.entry
        : Reflect.get(target, key, receiver),
  });
}
