/** A new leader sends the first heartbeats itself, as in Figure 2. The framework also does this, so the file gets a note. */
import { type Election, lastIndex, lastTerm } from '@weekend/raft';
import { election as reference } from '../election.ts';

export const election: Election = {
  ...reference,

  onRequestVoteReply(state, from, message, world) {
    const wasLeader = state.role.kind === 'leader';
    reference.onRequestVoteReply(state, from, message, world);
    if (wasLeader || state.role.kind !== 'leader') return;
    const { me: leaderId, currentTerm: term, log, commitIndex: leaderCommit } = state;
    const previous = { prevLogIndex: lastIndex(log), prevLogTerm: lastTerm(log) };
    for (const peer of state.peers)
      world.send(peer, { kind: 'AppendEntries', term, leaderId, ...previous, entries: [], leaderCommit });
  },
};
