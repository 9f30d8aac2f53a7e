/** A node of a real cluster has committed entries, a snapshot and keys. None of them may change what it does in an election. */
import type { Address } from '@weekend/protocol';
import { emptyMachine, encodeMachine, type Index, type Log, type Snapshot, termRanges } from '@weekend/raft';

export interface Progress {
  /** The number of entries at the end of the log that are not committed. */
  uncommitted: number;
  /** Whether a snapshot replaces the committed entries. */
  isCompacted: boolean;
}

export const everyProgress: readonly Progress[] = [false, true].flatMap((isCompacted) =>
  [0, 1].map((uncommitted) => ({ uncommitted, isCompacted })),
);

const pairs = [{ key: 'k', value: 'a', flags: 0, createIndex: 1, modifyIndex: 1 }];
const chunks = encodeMachine({ ...emptyMachine(), pairs }, 1_000);

/** Returns a snapshot whose first entry has stored a key, and whose second entry, if any, has added a learner. */
export const snapshotOf = (log: Log, lastIndex: Index, voters: readonly Address[]): Snapshot => ({
  lastIndex,
  lastTerm: log[lastIndex - 1]?.term ?? 0,
  terms: termRanges(log, lastIndex),
  members: lastIndex > 1 ? { version: 1, voters, learners: ['n20'] } : { version: 0, voters, learners: [] },
  chunks,
});
