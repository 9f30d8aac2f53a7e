/** Counts the nodes only once, so a minority elects it after the cluster has grown. */
import type { Election, State } from '@weekend/raft';
import { election as reference } from '../../election.ts';

export const election: Election = {
  ...reference,

  onRequestVoteReply(state: State & { peerCount?: number }, from, message, world) {
    state.peerCount ??= state.peers.length;
    const view = { ...state, peers: state.peers.slice(0, state.peerCount) };
    reference.onRequestVoteReply(view, from, message, world);
    state.role = view.role;
  },
};
