/** Reports mistakes that stages 03 to 05 share. */
import type { State, Violation } from '@weekend/raft';
import { type CheckFailed, createFailure } from '../check.ts';
import { raftMistakes, type Standing } from './texts/en.ts';

export const failure = createFailure({ mistakes: raftMistakes });

/** Returns a broken property of Figure 3 as a failed check. */
export const raftFailure = ({ kind, ...values }: Violation): CheckFailed => failure(kind, values as never);

/** Returns the node's role and term for the text of a mistake. */
export const standing = ({ me, role, currentTerm }: State): Standing => ({
  node: me,
  role: role.kind,
  term: currentTerm,
});
