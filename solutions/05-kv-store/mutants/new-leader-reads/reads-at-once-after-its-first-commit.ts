/** Answers reads at once as soon as it has committed an entry of its own term, also after another leader has replaced it. */
import { type KeyValue, termAt } from '@weekend/raft';
import { changeReads } from '../../mutant-helpers.ts';

export const kvStore: KeyValue = changeReads((read, { role, log, commitIndex, currentTerm }) =>
  role.kind === 'leader' && termAt(log, commitIndex) === currentTerm ? { ...read, mode: 'stale' } : read,
);
