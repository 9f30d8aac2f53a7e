/** Votes for a longer log, even if its last term is older (§5.4.1). */
import { type Functions, onKind } from '../../mutant-helpers.ts';

export const ownRaft: Functions = onKind('RequestVote', ({ state, handle }) => {
  handle({ lastLogTerm: state.log.at(-1)?.term ?? 0 });
});
