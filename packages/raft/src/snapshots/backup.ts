/** Converts the state of a node to the contents of a backup, and a backup to the saved data of a new cluster. */
import type { Address } from '@weekend/protocol';
import type { Pair } from '../kv/client-data.ts';
import { emptyMachine } from '../kv/kv-state.ts';
import * as sorted from '../kv/sorted-list.ts';
import { emptyLocks, withLocks } from '../locks/lock-state.ts';
import type { Members } from '../membership/configuration.ts';
import type { Durable, State } from '../state.ts';
import type { Index } from '../term-and-index.ts';
import { encodeMachine } from './machine-text.ts';

export interface Backup {
  /** The last entry that the backup contains. */
  index: Index;
  /** All keys, sorted. */
  pairs: Pair[];
}

const chunkSize = 1_000_000;

/** Returns a copy of all keys as they would be if every session ended now: locks are free, and their temporary keys are gone. */
export function backupOf({
  kv,
  locks = emptyLocks(),
  lastApplied,
}: Pick<State, 'kv' | 'locks' | 'lastApplied'>): Backup {
  const pairs: Pair[] = [];
  for (const { key, value, flags, createIndex, modifyIndex } of kv.machine.pairs) {
    const pair = { key, value, flags, createIndex, modifyIndex };
    const lock = sorted.find(locks.locks, key);
    if (lock?.createIndex !== createIndex) pairs.push(pair);
    else if (lock.session === null || sorted.find(locks.sessions, lock.session)?.behavior !== 'delete')
      pairs.push({ ...pair, lock: { session: null, lockIndex: lock.lockIndex } });
  }
  return { index: lastApplied, pairs };
}

/** Returns what each node of a new cluster saves: a snapshot with the keys of the backup and these voters, with the ids of their folders. */
export function restoreBackup(
  { index, pairs }: Backup,
  voters: readonly Address[],
  folders?: Members['folders'],
): Durable {
  const lastIndex = Math.max(1, index);
  const locks = pairs.flatMap(({ key, createIndex, lock }) => (lock ? { key, createIndex, ...lock } : []));
  const machine = withLocks(locks.length > 0 ? { locks: { ...emptyLocks(), locks } } : {}, {
    ...emptyMachine(),
    pairs: pairs.map(({ lock: _, ...pair }) => pair),
    changedAt: lastIndex,
    graveless: lastIndex,
  });
  const members = { version: 0, voters: [...voters].sort(), learners: [], ...(folders && { folders }) };
  const header = { lastIndex, lastTerm: 1, terms: [{ term: 1, lastIndex }], members };
  return {
    currentTerm: 1,
    votedFor: null,
    log: [],
    snapshot: { ...header, chunks: encodeMachine(machine, chunkSize) },
  };
}
