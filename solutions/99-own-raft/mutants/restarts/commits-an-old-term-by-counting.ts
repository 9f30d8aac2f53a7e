/** Commits an entry of an earlier term as soon as a majority has it (§5.4.2, Figure 8). */
import { type Functions, onKind } from '../../mutant-helpers.ts';

export const ownRaft: Functions = onKind('AppendEntriesReply', ({ state, handle }) => {
  handle();
  if (state.role.kind !== 'leader') return;
  const matches = [state.log.length, ...state.role.followers.map(({ matchIndex }) => matchIndex)].sort((a, b) => b - a);
  state.commitIndex = Math.max(state.commitIndex, matches[Math.floor(matches.length / 2)] ?? 0);
});
