/** Gives up after a majority of refusals, but also counts those of its earlier elections (§5.2). */
import type { Election, State } from '@weekend/raft';
import { election as reference } from '../../election.ts';

export const election: Election = {
  ...reference,

  onRequestVoteReply(state: State & { refusals?: string[] }, from, message, world) {
    reference.onRequestVoteReply(state, from, message, world);
    if (state.role.kind !== 'candidate' || message.term !== state.currentTerm || message.voteGranted) return;
    state.refusals = [...new Set([...(state.refusals ?? []), from])];
    if (state.refusals.length > (state.peers.length + 1) / 2) state.role = { kind: 'follower', leader: null };
  },
};
