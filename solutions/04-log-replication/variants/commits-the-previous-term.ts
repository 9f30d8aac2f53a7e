/** Also commits an entry of the term just before its own. No other leader can have written a newer entry in between. */
import { lastIndex, termAt } from '@weekend/raft';
import { changeCommits, majority } from '../mutant-helpers.ts';

export const logReplication = changeCommits((state, { matchIndex }) => {
  const held = [lastIndex(state.log), ...Object.values(matchIndex)].sort((a, b) => b - a);
  const index = held[majority(state) - 1] ?? 0;
  return (termAt(state.log, index) ?? 0) >= state.currentTerm - 1 ? index : 0;
});
