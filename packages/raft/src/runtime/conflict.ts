/** Finds where a leader continues after a refusal, without trying each entry (end of §5.3). */
import { lastIndex, termAt } from '../log.ts';
import type { AppendEntries, AppendEntriesReply } from '../messages.ts';
import type { State } from '../state.ts';
import type { Index } from '../term-and-index.ts';

export type Conflict = NonNullable<AppendEntriesReply['conflict']>;

/** Returns whether a follower must refuse this message of its leader. */
export const hasConflict = (state: State, { term, prevLogIndex, prevLogTerm }: AppendEntries): boolean =>
  term === state.currentTerm &&
  prevLogIndex > (state.snapshot?.lastIndex ?? 0) &&
  termAt(state.log, prevLogIndex) !== prevLogTerm;

/** Returns a follower's conflicting term and its first index. Committed entries cannot conflict, so the search ends there. */
export function findConflict({ log, commitIndex }: State, { prevLogIndex }: AppendEntries): Conflict {
  const term = termAt(log, prevLogIndex) ?? null;
  let index = Math.min(prevLogIndex, lastIndex(log) + 1);
  while (index - 1 > commitIndex && termAt(log, index - 1) === term) index--;
  return { term, index };
}

/** Returns the leader's `nextIndex` after this conflict. The last compacted entry means that the follower needs the snapshot. */
export function resolveConflict({ log, snapshot }: State, conflict: Conflict): Index {
  let index = Math.max(conflict.index, snapshot?.lastIndex ?? 0);
  while (termAt(log, index) === conflict.term) index++;
  return index;
}
