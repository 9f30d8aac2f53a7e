/**
 * Safe. Source: etcd-io/raft, raft.go, without the options PreVote and CheckQuorum. Restarts the timer in every newer term, and
 * keeps one timeout for a term. Ignores requests of older terms, and gives no new vote once it knows the leader. A candidate
 * becomes a follower when it can no longer win.
 */
import type { Address } from '@weekend/protocol';
import type { Candidate, Election } from '@weekend/raft';
import { knownLeader, oneTimeoutPerTerm, refuseVote, startNewTimeout } from '../../design-helpers.ts';

export const election: Election = {
  ...oneTimeoutPerTerm,

  onRequestVote(state, from, message, world) {
    if (message.term < state.currentTerm) return;
    if (knownLeader(state) !== null && state.votedFor !== from) refuseVote(state, from, world);
    else oneTimeoutPerTerm.onRequestVote(state, from, message, world);
  },

  onRequestVoteReply(state, from, message, world) {
    if (state.role.kind !== 'candidate' || message.term !== state.currentTerm) return;
    const role: Candidate & { refusals?: Address[] } = state.role;
    // Only the first reply of each node counts.
    if (role.votes.includes(from) || role.refusals?.includes(from)) return;
    if (message.voteGranted) return oneTimeoutPerTerm.onRequestVoteReply(state, from, message, world);
    role.refusals = [...(role.refusals ?? []), from];
    if (role.refusals.length < (state.peers.length + 1) / 2) return;
    state.role = { kind: 'follower', leader: null };
    startNewTimeout(state, world);
  },
};
