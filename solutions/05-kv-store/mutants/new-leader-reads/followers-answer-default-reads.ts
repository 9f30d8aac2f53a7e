/** A follower answers default reads from its own data. */
import type { KeyValue } from '@weekend/raft';
import { changeReads } from '../../mutant-helpers.ts';

export const kvStore: KeyValue = changeReads((read, { role }) =>
  read.mode === 'default' && role.kind === 'follower' ? { ...read, mode: 'stale' } : read,
);
