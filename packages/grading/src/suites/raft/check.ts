/** Reports mistakes that stages 03 to 05 share. */

import type { Invariant, Past, Raft, State, Violation } from '@weekend/raft';
import { type CheckFailed, createFailure } from '../../check.ts';
import type { ExploredRule } from '../../exhaustive.ts';
import { raftMistakes, type Standing } from './texts/en.ts';

const noteIfHarmless = ({ isHarmless }: { isHarmless: boolean }) => ({ isNote: isHarmless });

export const failure = createFailure(
  { mistakes: raftMistakes },
  { 'foreign-field': noteIfHarmless, 'foreign-message': noteIfHarmless, 'foreign-timer': noteIfHarmless },
);

/** Returns a broken property of Figure 3 as a failed check. */
export const raftFailure = ({ kind, ...values }: Violation): CheckFailed => failure(kind, values as never);

/** Returns the node's role and term for the text of a mistake. */
export const standing = ({ me, role, currentTerm }: State): Standing => ({
  node: me,
  role: role.kind,
  term: currentTerm,
});

/** Adapts a property of Figure 3 to the explorer. The property sees one node and the past, not the other nodes. */
export const property = ({ name, section, find }: Invariant): ExploredRule<Raft, Past> => ({
  name: `${name} (${section})`,
  check({ state }, past) {
    const violation = state && find(state, [], past);
    // Deletes the cached comparisons, because they would make equal states look different to the explorer.
    past.looked = {};
    return violation && raftFailure(violation);
  },
});
