/** Treats half of a cluster with an even size as a majority (§8). */
import type { KeyValue } from '@weekend/raft';
import { kvStore as reference } from '../../kv-store.ts';

export const kvStore: KeyValue = {
  ...reference,

  onConfirmLeaderReply(state, from, message, world) {
    reference.onConfirmLeaderReply({ ...state, peers: state.peers.slice(1) }, from, message, world);
  },
};
