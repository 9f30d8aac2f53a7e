/**
 * Confirms a round of an older term with its current term. This is safe only because a real cluster drops such a message, so the
 * file gets a note.
 */
import type { KeyValue } from '@weekend/raft';
import { kvStore as reference } from '../kv-store.ts';

export const kvStore: KeyValue = {
  ...reference,
  onConfirmLeader(state, from, { round }, world) {
    world.send(from, { kind: 'ConfirmLeaderReply', term: state.currentTerm, round });
  },
};
