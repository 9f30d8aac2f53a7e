/** Safe. Creates a list once in a term, fills it in `onCommand`, and reads it in `sendEntries`. */
import { entriesAfter, lastIndex, lastTerm, type Replication, type State, termAt } from '@weekend/raft';
import { logReplication as mainPath } from '../main-path.ts';

type WithList = State['role'] & { own: { before: number; terms: number[] } };

export const logReplication: Replication = {
  ...mainPath,

  onElected(state, world) {
    if (lastTerm(state.log) !== state.currentTerm)
      (state.role as WithList).own = { before: lastIndex(state.log), terms: [] };
    mainPath.onElected(state, world);
  },

  onCommand(state, command, world) {
    if (state.role.kind === 'leader') (state.role as WithList).own.terms.push(state.currentTerm);
    return mainPath.onCommand(state, command, world);
  },

  sendEntries(state, peer, world) {
    if (state.role.kind !== 'leader') return;
    const { before, terms } = (state.role as WithList).own;
    const prevLogIndex = (state.role.nextIndex[peer] ?? 1) - 1;
    world.send(peer, {
      kind: 'AppendEntries',
      term: state.currentTerm,
      leaderId: state.me,
      prevLogIndex,
      prevLogTerm: (prevLogIndex > before ? terms[prevLogIndex - before - 1] : termAt(state.log, prevLogIndex)) ?? 0,
      entries: entriesAfter(state.log, prevLogIndex),
      leaderCommit: state.commitIndex,
    });
  },
};
