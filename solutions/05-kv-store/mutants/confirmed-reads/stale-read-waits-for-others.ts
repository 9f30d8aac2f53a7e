/** A stale read waits for a round if other reads are waiting. */
import type { KeyValue } from '@weekend/raft';
import { changeReads } from '../../mutant-helpers.ts';

export const kvStore: KeyValue = changeReads((read, { kv }) =>
  kv.reads.length > 0 ? { ...read, mode: 'consistent' } : read,
);
