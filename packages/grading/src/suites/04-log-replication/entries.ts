/** Short ways to write logs and AppendEntries messages in scenarios. */
import { type Address, findDifference } from '@weekend/protocol';
import { type AppendEntries, type Command, type Entry, type Index, type Term, termAt } from '@weekend/raft';
import { formatTerms } from '@weekend/trace-view/words';
import type { Append, Difference } from './texts/followers.en.ts';

/**
 * Returns the entry at this index and term. It is always the same, because only one leader can have written it (§5.3).
 * The entries of even terms are no-ops, so that each rule is tested with both kinds of commands.
 */
export const entry = (index: Index, term: Term): Entry => ({
  term,
  command: term % 2 === 0 ? { kind: 'no-op' } : write(`${index} of term ${term}`),
});

const write = (value: string): Command => ({
  kind: 'write',
  id: { session: null, seq: 1 },
  write: { kind: 'put', key: 'x', value, flags: 0 },
});

/** `logOf([1, 1, 4])`: two entries of term 1, one of term 4. */
export const logOf = (terms: readonly Term[]): Entry[] => terms.map((term, i) => entry(i + 1, term));

/**
 * Returns whether two logs or parts of logs are equal. Compares the fields of a command only if the two entries do not
 * share it, so this is fast for long logs.
 */
export const areEqualEntries = (some: readonly Entry[], others: readonly Entry[]): boolean =>
  some.length === others.length &&
  some.every(({ term, command }, i) => {
    const other = others[i];
    return term === other?.term && (command === other?.command || !findDifference(command, other?.command, 'command'));
  });

export interface Part {
  term: Term;
  leader: Address;
  /** The index of the entry before the first sent one (`prevLogIndex`). */
  prev: Index;
  /** The number of sent entries. Default: all after `prev`. */
  count?: number;
  commit?: Index;
}

/** Returns a part of a log as the AppendEntries message of a leader. */
export function entriesBetween(log: readonly Entry[], { term, leader, prev, count, commit = 0 }: Part): AppendEntries {
  return {
    kind: 'AppendEntries',
    term,
    leaderId: leader,
    prevLogIndex: prev,
    prevLogTerm: termAt(log as Entry[], prev) as Term,
    entries: log.slice(prev, count === undefined ? undefined : prev + count),
    leaderCommit: commit,
  };
}

/** Returns what the texts of mistakes say about a message. */
export function describeAppend(message: AppendEntries): Append {
  const { term, leaderId, prevLogIndex, prevLogTerm, entries, leaderCommit } = message;
  return { from: leaderId, term, prevLogIndex, prevLogTerm, count: entries.length, leaderCommit };
}

/** Returns the terms of the entries, for example `[1, 1, 4]`. Shows only the ends of a long log. */
export const formatLog = (entries: readonly Entry[]): string => `[${formatTerms(entries)}]`;

/** Returns the first index at which two logs differ, and the terms of their entries there. `after`: the index before both. */
export function firstDifference(found: readonly Entry[], expected: readonly Entry[], after: Index = 0): Difference {
  let i = 0;
  while (i < Math.max(found.length, expected.length) && !findDifference(found[i], expected[i], 'entry')) i++;
  return { index: after + i + 1, found: found[i]?.term ?? null, expected: expected[i]?.term ?? null };
}
