/** A correct file after step 1. `npm run stubs` generates it. */
import { notWritten } from '@weekend/protocol';
import { entriesAfter, lastIndex, type Replication, replaceAfter, type State, termAt } from '@weekend/raft';

export const logReplication: Replication = {
  onElected(state) {
    if (state.role.kind !== 'leader') return;
    for (const peer of state.peers) {
      state.role.nextIndex[peer] = lastIndex(state.log) + 1;
      state.role.matchIndex[peer] = 0;
    }
  },

  onCommand(state, command, world) {
    if (state.role.kind !== 'leader') return null;
    world.save({ log: replaceAfter(state.log, lastIndex(state.log), [{ term: state.currentTerm, command }]) });
    return lastIndex(state.log);
  },

  onAppendEntries: () => notWritten('onAppendEntries – check the entries of a leader, store them, and reply'),
  sendEntries: () => notWritten('sendEntries – send a follower the entries that it needs'),
  onAppendEntriesReply: () => notWritten('onAppendEntriesReply – update the follower’s indexes, and commit entries'),
};
